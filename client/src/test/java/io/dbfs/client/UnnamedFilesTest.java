package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.inode.UnnamedFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import org.junit.jupiter.api.Test;

final class UnnamedFilesTest {
    private final UnnamedFiles files = new UnnamedFiles();

    @Test
    void anOrphanMayBeAFileThatIsBeingMade() {
        assertFalse(files.mayBeCreating(new InodeId(7)));
        assertThrows(
                FsException.class,
                () -> files.make(() -> {
                    assertTrue(files.mayBeCreating(new InodeId(7)));
                    throw new FsException(Errno.ENOSPC);
                }));
        assertFalse(files.mayBeCreating(new InodeId(7)));
    }
}
