package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cache coherence of two mounts: cached data needs no request, and remote changes become visible. */
final class CoherenceTest {
    private TestSystem system;
    private TestMount here;
    private TestMount there;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        here = system.watchingMount();
        there = system.watchingMount();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void whatNobodyChangedIsAskedOnce() {
        there.put("file", bytes("contents"));
        Runnable look = () -> {
            assertEquals(8, here.stat("file").sizeBytes());
            assertArrayEquals(bytes("contents"), here.get("file"));
            assertTrue(here.list().containsKey("file"));
            TestMount.assertErrno(Errno.ENOENT, () -> here.stat("missing"));
        };
        look.run();
        // The invalidation for the new file may still be under way, and drops what is cached of its directory.
        Await.until("nothing is requested twice", () -> here.calls(look).isEmpty());
        assertEquals(Map.of(), here.calls(look));
    }

    @Test
    void createIsSeenWhereTheNameWasKnownToBeMissing() {
        TestMount.assertErrno(Errno.ENOENT, () -> here.stat("new"));
        assertFalse(here.list().containsKey("new"));
        there.put("new", bytes("x"));
        Await.until("the new name is seen", () -> exists(here, "new"));
        assertTrue(here.list().containsKey("new"));
    }

    @Test
    void whoKnowsAllNamesOfADirectoryIsToldOfANewOneBeforeItsMakerGoesOn() {
        List<BiConsumer<TestMount, String>> makers = List.of(
                (mount, name) -> mount.close(mount.create(name)),
                (mount, name) -> mount.rename("before", name),
                (mount, name) -> mount.link("linked", name));
        there.put("linked", bytes("x"));
        for (int i = 0; i < 6; i++) {
            there.put("before", bytes("x"));
            knowAllNames(here, "round-" + i);
            String name = "new-" + i;
            makers.get(i % makers.size()).accept(there, name);
            assertTrue(exists(here, name), name);
        }
    }

    /** Looks up missing names until that needs no request. */
    private static void knowAllNames(TestMount mount, String prefix) {
        AtomicInteger names = new AtomicInteger();
        Await.until(
                "no name is requested",
                () -> mount.calls(() -> assertFalse(exists(mount, prefix + "-" + names.incrementAndGet())))
                        .isEmpty());
    }

    @Test
    void renameAndUnlinkAreSeen() {
        there.put("old", bytes("x"));
        InodeId inode = here.inode("old");
        TestMount.assertErrno(Errno.ENOENT, () -> here.stat("renamed"));
        there.rename("old", "renamed");
        Await.until("the old name is gone", () -> !exists(here, "old"));
        assertEquals(inode, here.inode("renamed"));
        there.unlink("renamed");
        Await.until("the new name is gone", () -> !exists(here, "renamed"));
    }

    @Test
    void aMountsOwnChangesShowInItsListings() {
        here.put("a", bytes("x"));
        assertTrue(here.list().containsKey("a"));
        here.rename("a", "b");
        assertFalse(here.list().containsKey("a"));
        assertTrue(here.list().containsKey("b"));
        here.unlink("b");
        assertFalse(here.list().containsKey("b"));
        TestMount.assertErrno(Errno.ENOENT, () -> here.stat("b"));
    }

    @Test
    void modeAndSizeAreSeen() {
        Fd fd = there.create("file");
        assertEquals(0644, here.stat("file").mode());
        there.change(fd, AttributeChange.NONE.withMode(0600));
        assertEquals(0600, here.stat("file").mode());
        assertEquals(0, here.stat("file").sizeBytes());
        there.truncate(fd, 4711);
        // The writer got its reply only after this mount had applied the invalidation.
        assertEquals(4711, here.stat("file").sizeBytes());
        there.close(fd);
    }

    @Test
    void aNewFileWrittenElsewhereIsSeenByItsMaker() {
        Fd fd = here.create("file");
        Fd other = there.open("file", TestMount.READ_WRITE);
        there.write(other, 0, bytes("written elsewhere"));
        there.close(other);
        Await.until("the size is seen", () -> here.stat("file").sizeBytes() == 17);
        assertEquals("written elsewhere", here.text(fd));
        here.close(fd);
    }

    /** Like the kernel for files without cached pages: does not ask for the size. */
    @Test
    void aNewFileWrittenElsewhereIsReadByItsMakerWhoDoesNotAsk() {
        Fd fd = here.create("file");
        there.put("file", bytes("written elsewhere"));
        Await.until("the bytes are read", () -> here.text(fd).equals("written elsewhere"));
        here.close(fd);
    }

    @Test
    void whatIsClosedIsOpenedElsewhereAtOnce() {
        there.put("file", bytes("0"));
        for (int i = 0; i < 100; i++) {
            TestMount writer = i % 2 == 0 ? here : there;
            TestMount reader = i % 2 == 0 ? there : here;
            reader.get("file");
            Fd fd = writer.open("file", TestMount.READ_WRITE);
            byte[] text = bytes("version " + i);
            writer.write(fd, 0, text);
            writer.truncate(fd, text.length);
            writer.close(fd);
            assertArrayEquals(text, reader.get("file"));
        }
    }

    @Test
    void anOpenFileShowsWhatWasCommittedElsewhere() {
        there.put("file", bytes("before"));
        Fd open = here.open("file", 0);
        assertEquals("before", here.text(open));
        Fd writer = there.open("file", TestMount.READ_WRITE);
        there.write(writer, 0, bytes("after!"));
        there.close(writer);
        assertEquals("after!", here.text(open));
        here.close(open);
    }

    @Test
    void theKernelIsToldWhatOthersChangedAndNotWhatItDidItself() {
        there.put("file", bytes("x"));
        InodeId inode = here.inode("file");
        here.get("file");
        RecordingKernel kernel = new RecordingKernel();
        here.fileSystem.attach(kernel);
        List<String> notices = kernel.notices;
        here.put("own", bytes("y"));
        Fd reader = here.open("file", 0);
        Fd fd = there.open("file", TestMount.READ_WRITE);
        there.write(fd, 0, bytes("z"));
        there.close(fd);
        assertTrue(notices.contains(inode.toString()), "attributes are invalidated before the writer continues");
        Await.until("the pages are dropped", () -> notices.contains(inode + "@0"));
        here.close(reader);
        Await.until("the kernel caches the root", () -> {
            here.fileSystem.getAttributes(Caller.ROOT, InodeId.ROOT, Optional.empty());
            return here.fileSystem.attributesValidNanos(InodeId.ROOT) > 0;
        });
        there.rename("file", "renamed");
        Await.until("the names are dropped", () -> notices.containsAll(List.of("#1/file", "#1/renamed", "#1")));
        assertFalse(notices.contains("#1/own"), notices::toString);
    }

    @Test
    void aMountIsNotNotifiedOfEachChangeInADirectoryThatItDoesNotUse() {
        there.put("known", bytes("x"));
        assertTrue(here.list().containsKey("known"));
        RecordingKernel kernel = new RecordingKernel();
        here.fileSystem.attach(kernel);
        AtomicInteger created = new AtomicInteger();
        Await.until("new names cause no notices", () -> {
            int before = kernel.notices.size();
            for (int i = 0; i < 50; i++) {
                there.close(there.create("new-" + created.incrementAndGet()));
            }
            return kernel.notices.stream().skip(before).noneMatch(notice -> notice.startsWith("#1/new-"));
        });
        String last = "new-" + created.get();
        assertTrue(exists(here, last));
        there.unlink(last);
        assertFalse(exists(here, last), "the mount is notified again of a directory that it uses");
    }

    /** The kernel checks some permissions with its cached owner (fs/namei.c, may_linkat and check_sticky). */
    @Test
    void theKernelLooksAgainAtWhatHasANewOwner() {
        there.put("file", bytes("x"));
        InodeId inode = here.inode("file");
        RecordingKernel kernel = new RecordingKernel();
        here.fileSystem.attach(kernel);
        Fd fd = there.open("file", 0);
        there.change(fd, AttributeChange.NONE.withMode(0600));
        Await.until("the name is looked up again", () -> kernel.notices.contains("#1/file?"));
        assertTrue(kernel.notices.indexOf(inode.toString()) < kernel.notices.indexOf("#1/file?"));
        there.close(fd);
    }

    @Test
    void aSilentStreamVouchesForNothing() {
        SilentStreams silence = new SilentStreams();
        TestMount cut = system.watchingMount(silence);
        there.put("file", bytes("x"));
        assertEquals(1, cut.stat("file").sizeBytes());
        silence.begin();
        Fd fd = there.open("file", TestMount.READ_WRITE);
        there.truncate(fd, 3);
        // The writer waited until the lease of the unresponsive mount had expired.
        assertEquals(3, cut.stat("file").sizeBytes());
        there.change(fd, AttributeChange.NONE.withMode(0600));
        assertEquals(0600, cut.stat("file").mode());
        there.close(fd);
        silence.end();
        cut.awaitLiveStreams();
        assertEquals(3, cut.stat("file").sizeBytes());
        assertEquals(Map.of(), cut.calls(() -> cut.stat("file")));
    }

    @Test
    void aMountKeepsItsCacheWhenItsProcessIsPaused() {
        here.put("file", bytes("x"));
        here.get("file");
        // A reply that is under way during a pause hides that pause.
        for (int pause = 0; pause < 3; pause++) {
            here.leaseClock.advance(Duration.ofSeconds(10));
            here.awaitLiveStreams();
            assertEquals(Map.of(), here.calls(() -> here.stat("file")));
        }
    }

    private static boolean exists(TestMount mount, String name) {
        try {
            mount.stat(name);
            return true;
        } catch (FsException e) {
            assertEquals(Errno.ENOENT, e.errno());
            return false;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
