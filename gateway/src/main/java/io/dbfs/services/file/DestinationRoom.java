package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.services.path.FilePath;
import java.util.Optional;

/**
 * The room that directory quotas leave for a file or tree that is built among the transfers, where they do not apply. The final rename
 * makes the exact check; this one only stops the work early.
 *
 * @param freedBytes the space of the entry that will be replaced
 */
public record DestinationRoom(FileSystem fileSystem, FilePath path, InodeId directory, long freedBytes) {
    /** Needs no request if there are no quotas. */
    public static DestinationRoom of(
            FileSystem fileSystem, FilePath path, InodeId directory, Optional<Attributes> replaced) {
        QuotaAccess quotas = fileSystem.quotas();
        long freedBytes = replaced.map(entry -> {
                    if (entry.type() == InodeType.DIRECTORY) {
                        return quotas.exist() ? quotas.bytesBelow(entry.inode()) : 0;
                    }
                    return entry.linkCount() == 1 ? entry.allocatedBytes() : 0;
                })
                .orElse(0L);
        return new DestinationRoom(fileSystem, path, directory, freedBytes);
    }

    /** Fails with EDQUOT if something of this total size would not fit. */
    public void require(long bytes) {
        if (bytes <= freedBytes) {
            return;
        }
        try {
            fileSystem.requireRoom(directory, bytes - freedBytes);
        } catch (FsException e) {
            throw e.errno() == Errno.EDQUOT ? new FsException(Errno.EDQUOT, path + ": " + e.explanation(), e) : e;
        }
    }
}
