package io.dbfs.csi;

import io.dbfs.client.snapshot.CloneRules;
import io.dbfs.client.snapshot.CloneTotals;
import io.dbfs.client.snapshot.TreeClone;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.SnapshotAccess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clones directories out of temporary snapshots of the filesystem. A clone grows in a staging directory, and gets its name only when it is
 * complete. Thread-safe.
 */
final class TreeCopier {
    private static final Logger LOG = LoggerFactory.getLogger(TreeCopier.class);
    private static final String STAGING = ".incomplete";

    private final FileSystem withSnapshots;
    private final Directory volumes;

    /**
     * The destination of a clone.
     *
     * @param finish is applied to the complete clone before it gets its name
     */
    record Target(Directory parent, String name, Consumer<Directory> finish) {}

    /** @param withSnapshots the filesystem of {@code volumes}, with access to snapshots */
    TreeCopier(FileSystem withSnapshots, Directory volumes) {
        this.withSnapshots = withSnapshots;
        this.volumes = volumes;
    }

    /** Returns a task that deletes the incomplete clones that exist now. Must be called before this process starts any. */
    Runnable cleanup() {
        Optional<Directory> staging = volumes.child(STAGING);
        List<Directory.Listed> abandoned =
                staging.map(found -> found.entries(0, Integer.MAX_VALUE)).orElse(List.of());
        return () -> abandoned.forEach(
                entry -> discard(staging.orElseThrow(), entry.name().toString().replace(Directory.DELETED, "")));
    }

    private static void discard(Directory staging, String name) {
        try {
            staging.discard(name);
        } catch (FsException e) {
            LOG.warn("{}/{} will be deleted when the driver restarts: {}", STAGING, name, e.getMessage());
        }
    }

    /**
     * Captures the current contents of a directory. They stay available if it is changed or deleted afterwards.
     *
     * @param description names the directory in errors
     * @throws FsException ENOENT if it does not exist
     */
    Frozen freeze(String description, Supplier<Optional<Directory>> find) {
        Supplier<FsException> missing = () -> new FsException(Errno.ENOENT, description + " does not exist");
        Directory source = find.get().orElseThrow(missing);
        SnapshotAccess.Temporary snapshot = withSnapshots.snapshots().takeTemporary();
        try {
            // A deletion begins with a rename, so a directory that still has its name is whole in the snapshot.
            InodeId root = find.get()
                    .filter(source::equals)
                    .flatMap(same -> snapshot.enter(same.inode()))
                    .orElseThrow(missing);
            return new Frozen(snapshot, root);
        } catch (RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /** A directory at one instant. It retains the old data of the whole filesystem until it is closed. */
    final class Frozen implements AutoCloseable {
        private final SnapshotAccess.Temporary snapshot;
        private final InodeId root;

        private Frozen(SnapshotAccess.Temporary snapshot, InodeId root) {
            this.snapshot = snapshot;
            this.root = root;
        }

        Instant time() {
            return snapshot.time();
        }

        /**
         * Clones the directory. A failure leaves nothing behind.
         *
         * @param checkCancelled is called often, and throws to stop the clone
         */
        void cloneTo(Target target, Runnable checkCancelled) {
            checkCancelled.run();
            Directory staging = volumes.makeChild(STAGING, Directory.PRIVATE);
            String name = UUID.randomUUID().toString();
            try (TreeClone clone = new TreeClone(withSnapshots, new Rules(checkCancelled))) {
                clone.add(root, staging.inode(), Name.of(name));
                target.finish()
                        .accept(staging.child(name)
                                .orElseThrow(() ->
                                        new FsException(Errno.EIO, "another driver has deleted the incomplete clone")));
                clone.finish(staging.inode());
                staging.move(name, target.parent(), target.name());
                target.parent().sync();
            } catch (RuntimeException e) {
                discard(staging, name);
                throw e;
            }
        }

        @Override
        public void close() {
            withSnapshots.forget(root, 1);
            snapshot.close();
        }
    }

    private record Rules(Runnable checkCancelled) implements CloneRules {
        /** An immutable file would keep the driver from deleting the clone. */
        @Override
        public boolean keepsFlags() {
            return false;
        }

        @Override
        public void progress(CloneTotals totals) {
            checkCancelled.run();
        }
    }
}
