package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.MemoryFileSystem;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands such as {@code dbfs retained save} may write to a DBFS mount. */
final class SyncOnDbfsTest {
    @Test
    void theWriteErrorsOfOtherProgramsAreNotCollected(@TempDir Path directory) throws IOException {
        AtomicInteger synced = new AtomicInteger();
        ForwardingFileSystem files = new ForwardingFileSystem(new MemoryFileSystem(0, false)) {
            @Override
            public void fsyncDirectory(Caller caller, InodeId inode, HandleId handle, boolean dataOnly) {
                if (inode.equals(InodeId.ROOT)) {
                    throw new FsException(Errno.EIO, "another program has lost a write");
                }
                synced.incrementAndGet();
            }
        };
        Mount mount = Mounts.mount(files, directory, MountOptions.DEFAULTS);
        try (mount) {
            DurableFiles.createDirectories(directory.resolve("saved"));
        }
        assertEquals(1, synced.get());
    }
}
