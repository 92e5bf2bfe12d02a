package io.dbfs.services.file;

import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.services.path.References;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory among the transfers, in which a restore builds a tree that no user can reach. If its gateway is killed, it expires like a
 * transfer. Not thread-safe.
 */
public final class StagingDirectory implements AutoCloseable {
    /** The name of the tree in the directory. */
    public static final Name TREE = Name.of("tree");

    private static final Logger LOG = LoggerFactory.getLogger(StagingDirectory.class);
    private static final int MODE = 0700;

    private final FileSystem fileSystem;
    private final Name name = Name.of("restore-" + UUID.randomUUID());
    private final Attributes directory;

    /** Creates the directory with the policies of the destination. */
    public StagingDirectory(FileSystem fileSystem, InodeId destination) {
        this.fileSystem = fileSystem;
        try (References references = new References(fileSystem)) {
            directory = fileSystem.quotas().overdraw(() -> create(destination, references));
        }
    }

    private Attributes create(InodeId destination, References references) {
        try {
            return references.add(fileSystem.objects().makeStagingDirectory(name, MODE, destination));
        } catch (FsException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
        }
        // Until the upgrade is finalized, a directory can only inherit policies by starting in the destination.
        Name first = Name.of(".dbfs-" + name);
        Attributes made = references.add(fileSystem.makeDirectory(Caller.ROOT, destination, first, MODE));
        // A leader of release 0.3 has created a directory of this name, without the policies.
        fileSystem.rename(Caller.ROOT, destination, first, InodeId.TRANSFERS, name, RenameMode.REPLACE);
        return made;
    }

    public InodeId inode() {
        return directory.inode();
    }

    /** Postpones the expiry. */
    public void renew() {
        fileSystem.setAttributes(
                Caller.ROOT, inode(), Optional.empty(), AttributeChange.NONE.withMtime(TimeChange.NOW));
    }

    /** Deletes the directory with what is left in it. A failure does not concern the restore, because the directory expires. */
    @Override
    public void close() {
        try {
            DirectoryWalk.deleteTree(fileSystem, InodeId.TRANSFERS, name, directory);
        } catch (FsException e) {
            LOG.warn("the staging directory {} will be deleted when it expires: {}", name, e.explanation());
        }
    }

    /** Deletes an expired directory. Its tree is renamed first, so that a restore that wakes up cannot publish what is left of it. */
    static void deleteExpired(FileSystem fileSystem, Name name, Attributes directory) {
        if (DirectoryWalk.lookup(fileSystem, directory.inode(), TREE).isPresent()) {
            fileSystem.rename(
                    Caller.ROOT,
                    directory.inode(),
                    TREE,
                    directory.inode(),
                    Name.of("expired-" + UUID.randomUUID()),
                    RenameMode.NO_REPLACE);
        }
        DirectoryWalk.deleteTree(fileSystem, InodeId.TRANSFERS, name, directory);
    }
}
