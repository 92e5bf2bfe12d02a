package io.dbfs.client.inode;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.RecordingKernel;
import io.dbfs.client.TestMount;
import io.dbfs.client.TestMount.Fd;
import io.dbfs.client.TestSystem;
import io.dbfs.client.contents.ZeroFilledTail;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem.Opened;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/** A program reads a file to its end while other mounts extend it. */
final class EofPageGuardTest {
    private static final int PAGE_BYTES = 4096;
    /** Fewer than a byte has values. */
    private static final int VERSIONS = 120;

    private final RecordingKernel kernel = new RecordingKernel();
    private TestSystem system;
    private TestMount here;
    private TestMount there;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        here = system.watchingMount();
        there = system.watchingMount();
        here.fileSystem.attach(kernel);
    }

    @AfterEach
    void stop() {
        kernel.dropPages();
        system.close();
    }

    @Test
    void theKernelHearsOfGrowthWhenThePageAtTheOldEndIsGone() {
        Fd reader = readToItsEnd("log");
        kernel.holdPages();

        long start = System.nanoTime();
        append(there, "log", "more");

        soonAfter(start, () -> assertEquals(5, here.stat(reader).sizeBytes()));
        soonAfter(start, () -> assertEquals(5L, here.list().get("log")));
        assertEquals("12345more", text(reader), "a page that is read now has what is there now");
        soonAfter(
                start,
                () -> assertEquals(
                        0, here.fileSystem.attributesValidNanos(reader.inode()), "the smaller size is not cached"));
        kernel.dropPages();
        Await.until("the size is visible", () -> here.stat(reader).sizeBytes() == 9);
        here.close(reader);
    }

    @Test
    void whoOpensTheFileSeesAllOfIt() throws Exception {
        Fd reader = readToItsEnd("log");
        kernel.holdPages();
        append(there, "log", "more");

        CompletableFuture<Long> size = Concurrently.supply(() -> {
            Fd opened = here.open("log", 0);
            long bytes = here.stat(opened).sizeBytes();
            here.close(opened);
            return bytes;
        });
        kernel.dropPages();

        assertEquals(9, size.get(60, TimeUnit.SECONDS));
        here.close(reader);
    }

    @Test
    void anAppendHereDropsThePageBeforeItIsAnswered() {
        Fd reader = readToItsEnd("log");
        kernel.notices.clear();

        Fd writer = here.open("log", TestMount.READ_WRITE | TestMount.APPEND);
        long start = System.nanoTime();
        here.write(writer, 0, bytes("more"));

        soonAfter(start, () -> assertTrue(kernel.notices.contains(reader.inode() + "@0"), kernel.notices::toString));
        assertEquals("12345more", text(reader));
        here.close(writer);
        here.close(reader);
    }

    @Test
    void aWriteIntoTheKernelsPagesLeavesThemAlone() {
        Fd reader = readToItsEnd("log");
        kernel.notices.clear();

        Fd writer = here.open("log", TestMount.READ_WRITE);
        here.write(writer, 5, bytes("more"));

        assertEquals(9, here.stat(reader).sizeBytes());
        assertFalse(kernel.notices.contains(reader.inode() + "@0"), kernel.notices::toString);
        here.close(writer);
        here.close(reader);
    }

    @Test
    void whatIsMadeLongerHereIsToldAtOnce() {
        Fd reader = readToItsEnd("log");
        kernel.holdPages();
        long start = System.nanoTime();
        append(there, "log", "more");
        soonAfter(start, () -> assertEquals(5, here.stat(reader).sizeBytes()));

        Fd writer = here.open("log", TestMount.READ_WRITE);
        here.truncate(writer, 50);
        assertEquals(50, here.stat(writer).sizeBytes());
        here.write(writer, 50, bytes("end"));
        assertEquals(53, here.stat(writer).sizeBytes());
        here.allocate(writer, 0, 0, 100);
        assertEquals(100, here.stat(writer).sizeBytes());
        here.close(writer);
        here.close(reader);
    }

    @Test
    void whatAnotherMountIsWritingIsOpenedPastThePages() {
        Fd reader = readToItsEnd("log");
        assertFalse(open(reader).directIo());

        append(there, "log", "more");

        Await.until("the change is visible", () -> open(reader).directIo());
        here.close(reader);
    }

    @Test
    void whatAnotherMountHasWrittenIsOpenedPastThePagesAlsoWhenItWasClosedMeanwhile() {
        Fd reader = readToItsEnd("log");
        here.close(reader);
        assertFalse(open(reader).directIo());

        append(there, "log", "more");

        Await.until("the change is visible", () -> open(reader).directIo());
    }

    @Test
    void whoReadsPagesThatAreGoneIsSentToReadAgainAndNoNoticeMeetsThat() {
        there.put("log", new byte[10 * PAGE_BYTES]);
        Await.until("the file is seen", () -> here.list().containsKey("log"));
        Fd reader = here.open("log", 0);
        assertEquals(PAGE_BYTES, here.read(reader, 0, PAGE_BYTES).length);
        Fd writer = there.open("log", TestMount.READ_WRITE);
        there.truncate(writer, 0);

        Await.until("the kernel is notified", () -> kernel.notices.contains(reader.inode() + "@0"));
        TestMount.assertErrno(Errno.EAGAIN, () -> here.read(reader, 0, 8 * PAGE_BYTES));
        assertEquals(0, here.read(reader, 0, PAGE_BYTES).length);
        assertEquals(
                0, here.read(reader, 4 * PAGE_BYTES, PAGE_BYTES).length, "the kernel knows that the file is empty");
        there.close(writer);
        here.close(reader);
    }

    @Test
    void aReadHasOneVersionOfAFileThatIsOverwrittenAndGrows() throws Exception {
        there.put("log", version(0));
        Fd reader = here.open("log", 0);
        Fd writer = there.open("log", TestMount.READ_WRITE);
        for (int version = 1; version < VERSIONS; version++) {
            byte[] contents = version(version);
            CompletableFuture<Void> writing = Concurrently.run(() -> {
                there.write(writer, 0, contents);
                there.fsync(writer);
            });
            // Reads delay the notice that the writer waits for, so they pause once they have seen the change.
            boolean seen = false;
            while (!seen && !writing.isDone()) {
                seen = readsVersion(reader, version);
            }
            writing.get();
        }
        there.close(writer);
        here.close(reader);
    }

    /** Requires that a read returns one whole version, and returns whether it is this one. */
    private boolean readsVersion(Fd reader, int version) {
        byte[] read;
        try {
            read = here.read(reader, 0, 2 * version(VERSIONS).length);
        } catch (FsException e) {
            // The kernel repeats the read.
            assertEquals(Errno.EAGAIN, e.errno());
            return false;
        }
        assertArrayEquals(version(read[0]), read, "the version of its first byte");
        return read[0] == version;
    }

    /** Bytes that have the version's number, and more of them than the version before. */
    private static byte[] version(int number) {
        byte[] bytes = new byte[20_000 + number];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    /** Like the kernel reading a page: ignores errors of read-ahead, and repeats the read. */
    private String text(Fd fd) {
        byte[] page;
        try {
            page = here.read(fd, 0, PAGE_BYTES);
        } catch (FsException e) {
            assertEquals(Errno.EAGAIN, e.errno());
            page = here.read(fd, 0, PAGE_BYTES);
        }
        return new String(page, StandardCharsets.UTF_8);
    }

    /** What must hold while the test waits for the kernel. */
    private static void soonAfter(long startNanos, Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionFailedError e) {
            Assumptions.assumeTrue(
                    System.nanoTime() - startNanos < ZeroFilledTail.WITHHOLD_NANOS_MAX,
                    "this machine was too slow for the check");
            throw e;
        }
    }

    private Opened open(Fd fd) {
        Opened opened = here.fileSystem.open(Caller.ROOT, fd.inode(), 0);
        here.fileSystem.release(fd.inode(), opened.handle());
        return opened;
    }

    /** Like the kernel, in whole pages. */
    private Fd readToItsEnd(String name) {
        there.put(name, bytes("12345"));
        Await.until("the file is seen", () -> here.list().containsKey(name));
        Fd reader = here.open(name, 0);
        assertEquals(5, here.stat(reader).sizeBytes());
        assertEquals(5, here.read(reader, 0, PAGE_BYTES).length);
        return reader;
    }

    private static void append(TestMount mount, String name, String text) {
        Fd writer = mount.open(name, TestMount.READ_WRITE | TestMount.APPEND);
        mount.write(writer, 0, bytes(text));
        mount.close(writer);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
