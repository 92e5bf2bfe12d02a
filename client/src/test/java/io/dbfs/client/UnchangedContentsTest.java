package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.fs.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call that leaves the contents unchanged returns an existing version, which the mount must not take for its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UnchangedContentsTest {
    private static final byte[] TEXT = "contents".getBytes(StandardCharsets.UTF_8);
    private static final AttributeChange TOUCH = AttributeChange.NONE.withMtime(TimeChange.NOW);

    private final SilentNode silent = new SilentNode();
    private TestSystem system;
    private TestMount here;
    private TestMount there;

    enum Call {
        SET_TIMES,
        TRUNCATE_TO_SAME_SIZE,
        ALLOCATE_WITHIN_SIZE,
        COMMIT_ONLY_TIMES
    }

    @BeforeAll
    void start() throws IOException {
        system = new TestSystem();
        here = system.patientMount();
        there = system.patientMount(silent);
        here.awaitStreams();
    }

    @AfterAll
    void stop() {
        system.close();
    }

    private void run(Call call, Fd fd, long size) {
        switch (call) {
            case SET_TIMES -> here.change(fd, TOUCH);
            case TRUNCATE_TO_SAME_SIZE -> here.truncate(fd, size);
            case ALLOCATE_WITHIN_SIZE -> here.allocate(fd, 0, 0, size);
            case COMMIT_ONLY_TIMES -> {
                here.write(fd, size, "cut off");
                here.truncate(fd, size);
                here.change(fd, TOUCH);
                here.fileSystem.flush(fd.inode(), fd.handle());
            }
        }
    }

    private boolean keepsPages(Fd fd) {
        FileSystem.Opened opened = here.fileSystem.open(Caller.ROOT, fd.inode(), 0);
        here.fileSystem.release(fd.inode(), opened.handle());
        return opened.keepCache();
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatWasOpenedWithoutItsExtentsKeepsItsData(Call call) {
        String name = "data-" + call;
        here.put(name, TEXT);
        here.stat(name);
        Fd writer = here.open(name, TestMount.WRITE_ONLY);
        run(call, writer, TEXT.length);
        Fd reader = here.open(name, 0);
        assertEquals("contents", here.text(reader));
        here.close(reader);
        here.close(writer);
    }

    @ParameterizedTest
    @EnumSource
    void pagesFromBeforeAWriteOfAnotherMountAreDropped(Call call) {
        String name = "pages-" + call;
        here.put(name, TEXT);
        Fd fd = here.open(name, TestMount.READ_WRITE);
        Fd other = there.open(name, TestMount.READ_WRITE);
        there.write(other, 0, "replaced");
        there.close(other);
        run(call, fd, TEXT.length);
        assertFalse(keepsPages(fd));
        assertEquals("replaced", here.text(fd));
        here.close(fd);
    }

    @ParameterizedTest
    @EnumSource
    void chunksThatAnotherMountWroteAreSynced(Call call) {
        String name = "chunks-" + call;
        byte[] chunk = new byte[1 << 20];
        Fd fd = here.create(name);
        here.write(fd, 0, chunk);
        here.fsync(fd);
        Fd other = there.open(name, TestMount.READ_WRITE);
        there.write(other, 0, chunk);
        silent.halfSynced(() -> there.close(other));
        run(call, fd, chunk.length);
        assertEquals(2L, here.calls(() -> here.fsync(fd)).get("ChunkControl/SyncChunks"), "one for each replica");
        here.close(fd);
    }

    @Test
    void ownChangesKeepThePagesAndExtents() {
        Fd fd = here.create("own");
        here.write(fd, 0, TEXT);
        here.fsync(fd);
        for (Call call : Call.values()) {
            run(call, fd, TEXT.length);
        }
        here.allocate(fd, 0, 0, 100);
        here.truncate(fd, 200);
        here.truncate(fd, 3);
        assertEquals(Map.of(), here.calls(() -> assertEquals("con", here.text(fd))));
        assertTrue(keepsPages(fd));
        here.close(fd);
    }
}
