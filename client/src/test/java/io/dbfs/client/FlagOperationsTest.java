package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Other mounts cannot change a protected file, even if their caches stay valid for an hour. */
final class FlagOperationsTest {
    private TestSystem system;
    private TestMount here;
    private TestMount there;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        here = system.patientMount();
        there = system.patientMount();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private static void protect(TestMount mount, InodeId inode, InodeFlags flags) {
        mount.fileSystem.setFlags(Caller.ROOT, inode, flags);
        assertEquals(flags, mount.fileSystem.getFlags(inode));
    }

    @Test
    void whatAnotherMountHasOpenCannotBeWrittenAnyMore() {
        here.put("file", new byte[10]);
        Fd open = there.open("file", TestMount.READ_WRITE);
        protect(here, open.inode(), InodeFlags.IMMUTABLE);
        TestMount.assertErrno(Errno.EPERM, () -> {
            there.write(open, 0, "changed");
            there.fsync(open);
        });
        TestMount.assertErrno(Errno.EPERM, () -> there.truncate(open, 0));
        TestMount.assertErrno(Errno.EPERM, () -> there.unlink("file"));
        there.fileSystem.release(open.inode(), open.handle());
        assertArrayEquals(new byte[10], here.get("file"));
    }

    @Test
    void refusedDataIsNeverReadUnderTheCommittedVersion() {
        here.put("file", "committed".getBytes(StandardCharsets.UTF_8));
        Fd writer = there.open("file", TestMount.READ_WRITE);
        Fd reader = there.open("file", 0);
        long committed = there.fileSystem.contentsVersion(reader.handle());
        there.write(writer, 0, "discarded");
        assertEquals("discarded", there.text(reader));
        assertNotEquals(committed, there.fileSystem.contentsVersion(reader.handle()), "while the data is buffered");

        protect(here, writer.inode(), InodeFlags.IMMUTABLE);
        TestMount.assertErrno(Errno.EPERM, () -> there.fsync(writer));
        assertNotEquals(committed, there.fileSystem.contentsVersion(reader.handle()), "after it was refused");

        Fd later = there.open("file", 0);
        assertEquals(committed, there.fileSystem.contentsVersion(later.handle()));
        assertEquals("committed", there.text(later));
    }

    @Test
    void whatWasWrittenBeforeStays() {
        Fd file = here.create("file");
        here.write(file, 0, "before");
        protect(here, file.inode(), InodeFlags.APPEND_ONLY);
        TestMount.assertErrno(Errno.EPERM, () -> here.write(file, 0, "after"));
        here.close(file);
        Fd log = there.open("file", TestMount.READ_WRITE | TestMount.APPEND);
        there.write(log, 0, " and more");
        there.close(log);
        assertEquals("before and more", new String(here.get("file"), StandardCharsets.UTF_8));
    }
}
