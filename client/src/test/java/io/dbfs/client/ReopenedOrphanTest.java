package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An open can arrive after another mount has removed the name that was looked up. It must fail, or keep the file. */
final class ReopenedOrphanTest {
    @Test
    void aFileThatThisMountHasReleasedCannotBeOpened() throws IOException {
        try (TestSystem system = new TestSystem()) {
            TestMount here = system.watchfulMount();
            TestMount there = system.watchfulMount();
            InodeId file = there.create("file").inode();
            there.unlink("file");

            assertTrue(here.fileSystem.mount.tryRelease(file));

            assertFalse(isDeleted(here, file));
            TestMount.assertErrno(Errno.ESTALE, () -> open(here, file));
        }
    }

    @Test
    void aFileThatIsOpenedAgainAfterItsLastCloseIsKept() throws IOException {
        try (TestSystem system = new TestSystem()) {
            TestMount here = system.watchfulMount();
            Fd file = unlinked(here);
            here.close(file);
            Fd again;
            try {
                again = open(here, file.inode());
            } catch (FsException releasedMeanwhile) {
                return;
            }

            // Releases are sent in order, so a later one shows that the file's turn has passed.
            Fd later = unlinked(here);
            here.close(later);
            TestMount observer = system.watchfulMount();
            Await.until("the later file is deleted", () -> isDeleted(observer, later.inode()));

            assertFalse(isDeleted(observer, file.inode()));
            assertEquals("text", here.text(again));
        }
    }

    private static Fd unlinked(TestMount mount) {
        Fd file = mount.create("file");
        mount.write(file, 0, "text");
        mount.unlink("file");
        assertEquals(0, mount.stat(file).linkCount());
        return file;
    }

    private static Fd open(TestMount mount, InodeId file) {
        return new Fd(
                file,
                mount.fileSystem.open(Caller.ROOT, file, TestMount.READ_WRITE).handle());
    }

    private static boolean isDeleted(TestMount mount, InodeId file) {
        try {
            mount.fileSystem.getAttributes(Caller.ROOT, file, Optional.empty());
            return false;
        } catch (FsException e) {
            assertEquals(Errno.ENOENT, e.errno());
            return true;
        }
    }
}
