package io.dbfs.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Errno;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.grpc.Status;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import org.junit.jupiter.api.Test;

class CommandErrorTest {
    @Test
    void aRefusalIsNotReportedAsAFailureOfTheServer() {
        Status refusal = Status.PERMISSION_DENIED.withDescription("mount web may not call Stat");

        assertEquals(
                new CommandError("permission denied: mount web may not call Stat", ExitCode.FAILED, true),
                CommandError.about(refusal.asRuntimeException()));
    }

    @Test
    void failuresOfFilesAreDescribedInWords() {
        assertEquals(
                "/a: no such file or directory",
                CommandError.about(new NoSuchFileException("/a")).line());
        assertEquals(
                "/a: already exists",
                CommandError.about(new FileAlreadyExistsException("/a")).line());
        assertEquals(
                "/a: not a directory",
                CommandError.about(new NotDirectoryException("/a")).line());
        assertEquals(
                "ENOTEMPTY: directory not empty",
                CommandError.about(new FsException(Errno.ENOTEMPTY)).line());
    }
}
