package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Errno;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Data that a server has refused is reported as Linux reports a failed write-back. */
final class LostWritesTest {
    private final LostReplies servers = new LostReplies();
    private TestSystem system;
    private TestMount root;
    private TestMount mount;
    private Fd writer;

    @BeforeEach
    void loseAWrite() throws IOException {
        system = new TestSystem();
        root = system.patientMount(servers);
        mount = root.in("top").in("inner");
        writer = mount.create("file");
        mount.write(writer, 0, "refused");
        servers.refuse("Contents/Execute", Errno.ENOSPC);
        mount.fileSystem.mount.flusher.commitAllNow();
        servers.refuse("", Errno.EIO);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void assertReportedOnce(Runnable call) {
        TestMount.assertErrno(Errno.ENOSPC, call::run);
        call.run();
    }

    private void closeWriter() {
        TestMount.assertErrno(Errno.ENOSPC, () -> mount.close(writer));
    }

    @Test
    void theCloseOfAChildProcessDoesNotConsumeTheError() {
        for (int child = 0; child < 2; child++) {
            TestMount.assertErrno(Errno.ENOSPC, () -> mount.fileSystem.flush(writer.inode(), writer.handle()));
        }
        assertReportedOnce(() -> mount.fsync(writer));
        mount.close(writer);
    }

    @Test
    void aWriteDoesNotConsumeTheError() {
        assertReportedOnce(() -> mount.write(writer, 0, "next"));
        assertReportedOnce(() -> mount.fsync(writer));
    }

    @Test
    void aLaterOpenerGetsTheErrorUnlessAnFsyncHasSeenIt() {
        Fd late = mount.open("file", 0);
        assertReportedOnce(() -> mount.fsync(late));
        mount.fsync(mount.open("file", 0));
        assertReportedOnce(() -> mount.fsync(writer));
    }

    @Test
    void theErrorOutlivesTheLastCloseButFailsOnlyAnFsync() {
        closeWriter();
        mount.put("file", new byte[1]);
        Fd late = mount.open("file", 0);
        assertReportedOnce(() -> mount.fsync(late));
    }

    @Test
    void theSyncOfADirectoryAboveTheFileReportsTheErrorOnce() {
        closeWriter();
        mount.link("file", "second name");
        root.in("unrelated").syncDirectory();
        assertReportedOnce(root::syncDirectory);
        assertReportedOnce(root.in("top")::syncDirectory);
        Fd late = mount.open("file", 0);
        assertReportedOnce(() -> mount.fsync(late));
    }

    @Test
    void aFileThatIsWrittenAfreshHasNoError() {
        closeWriter();
        Fd again = mount.open("file", TestMount.READ_WRITE | TestMount.TRUNCATE);
        assertDoesNotThrow(() -> mount.fsync(again));
    }

    @Test
    void aDeletedFileHasNoError() {
        closeWriter();
        mount.unlink("file");
        assertDoesNotThrow(root::syncDirectory);
    }
}
