package io.dbfs.support.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Capacity of the filesystem that holds a directory, by one statvfs(3). {@link java.nio.file.FileStore} would search all mounts
 * for the mount point first, and fail in a chroot whose root is not a mount point.
 *
 * @param totalBytes its size
 * @param usableBytes what this process can still write
 */
public record DiskSpace(long totalBytes, long usableBytes) {
    /**
     * The current values.
     *
     * @throws IOException if the directory does not exist or its disk does not respond
     */
    public static DiskSpace of(Path directory) throws IOException {
        File file = directory.toFile();
        long totalBytes = file.getTotalSpace();
        if (totalBytes == 0) {
            throw new IOException("cannot read the free space of " + directory);
        }
        return new DiskSpace(totalBytes, file.getUsableSpace());
    }
}
