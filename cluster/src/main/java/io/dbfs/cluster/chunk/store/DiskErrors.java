package io.dbfs.cluster.chunk.store;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Maps an I/O failure of a chunk's file to an errno. */
final class DiskErrors {
    private DiskErrors() {}

    /** A disk that has disappeared may return with its chunks, so it must look unreachable and not empty. */
    static FsException of(ChunkFiles files, String operation, IOException failure) {
        return new FsException(
                files.isMounted() ? errno(failure) : Errno.ENOTCONN, operation + ": " + failure, failure);
    }

    private static Errno errno(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return Errno.ENOENT;
        }
        if (failure instanceof FileAlreadyExistsException) {
            return Errno.EEXIST;
        }
        // The JDK reports a full disk only by the operating system's message.
        String message = failure.getMessage();
        return message != null && message.contains("No space left") ? Errno.ENOSPC : Errno.EIO;
    }
}
