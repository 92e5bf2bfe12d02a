package io.dbfs.client;

import io.dbfs.client.kept.HandleRecords;
import io.dbfs.client.kept.InheritedBatch;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.model.Identity;
import io.dbfs.client.upload.HomeCluster;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.kept.KeptRecord;
import io.dbfs.common.kept.KeptStore;
import io.dbfs.common.kept.RecordKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues the work of a mount's previous daemon from its records. Every step can be repeated, so a daemon may also die during its
 * takeover. Afterwards the servers have all changes, and only handles and locks are left of the earlier state.
 */
final class Takeover {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
    private static final int INODES_PER_REQUEST = 1_000;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final MountConfig config;
    private final MountConnection connection;
    private final MountServices services;
    private final MountParts parts;
    private final KeptStore store;

    Takeover(MountConfig config, MountConnection connection, MountServices services, MountParts parts) {
        this.config = config;
        this.connection = connection;
        this.services = services;
        this.parts = parts;
        this.store = services.store();
    }

    /** Waits for the servers for as long as it takes, because nothing can be served without the journal, the handles and the writes. */
    void run() {
        List<InheritedBatch> batches = InheritedBatch.claim(store);
        List<HandleRecords.Inherited> handles = HandleRecords.live(store).claim();
        // First, because the supernode does not know the files that the journal creates.
        connection.recoverJournal(config, parts.caches(), Takeover::retry);
        Map<InodeId, Identity> inodes = identities(Stream.concat(
                        handles.stream().map(handle -> handle.target().inode()),
                        batches.stream().map(InheritedBatch::inode))
                .distinct()
                .toList());
        // Before the writes, whose commits are fenced by the locks, and whose failures the handles report.
        Runnable releaseEndedLocks = parts.locks.restore(restore(handles, inodes), parts.homes::of);
        commit(batches, inodes);
        releaseEndedLocks.run();
        identities(parts.unsynced.inherited()).values().forEach(parts.unsynced::add);
        // The previous daemon may have died before it released the files that it had deleted.
        parts.quotas.closedOrphan();
        parts.inheriting = false;
        LOG.info("took over {} handles and {} uncommitted write batches", handles.size(), batches.size());
    }

    private static void retry(Runnable step) {
        while (true) {
            try {
                step.run();
                return;
            } catch (FsException e) {
                if (e.errno() == Errno.EINTR) {
                    throw e;
                }
                LOG.warn("the takeover is waiting for the servers: {}", e.getMessage());
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /** Leaves out the inodes that no longer exist. */
    private Map<InodeId, Identity> identities(List<InodeId> inodes) {
        Map<InodeId, Identity> found = new HashMap<>();
        for (int from = 0; from < inodes.size(); from += INODES_PER_REQUEST) {
            List<InodeId> some = inodes.subList(from, Math.min(inodes.size(), from + INODES_PER_REQUEST));
            retry(() -> parts.stats.identities(some).stream()
                    .filter(Objects::nonNull)
                    .forEach(identity -> found.put(identity.inode(), identity)));
        }
        return found;
    }

    /** Returns the handles of files. Those that cannot be restored fail with EIO from now on. */
    private Map<HandleId, FileLocks.Reopened> restore(
            List<HandleRecords.Inherited> handles, Map<InodeId, Identity> inodes) {
        Map<Long, KeptRecord> errors = store.claimNewest(RecordKind.WRITE_ERROR, KeptRecord::owner);
        Map<HandleId, FileLocks.Reopened> files = new HashMap<>();
        for (HandleRecords.Inherited handle : handles) {
            InodeId inode = handle.target().inode();
            Identity identity = inodes.get(inode);
            try {
                if (handle.target().isDirectory()) {
                    parts.directories.restore(handle);
                } else if (identity == null) {
                    throw new FsException(Errno.ESTALE, "the file no longer exists");
                } else {
                    parts.files.with(identity, file -> {
                        Optional.ofNullable(errors.remove(inode.value())).ifPresent(file.errors()::restore);
                        parts.files.restore(handle, identity);
                        HomeCluster home = parts.homes.of(identity.home());
                        files.put(
                                handle.id(),
                                new FileLocks.Reopened(
                                        file, home, services.budget().account(handle.uid())));
                    });
                }
            } catch (FsException e) {
                LOG.error("a handle of {} is lost, and its use fails with EIO: {}", inode, e.getMessage());
                handle.record().release();
            }
        }
        errors.values().forEach(parts.errors::restore);
        return files;
    }

    /** Commits several files at once. Commits that had begun go first, while their cluster still remembers the outcomes. */
    private void commit(List<InheritedBatch> batches, Map<InodeId, Identity> inodes) {
        CompletableFuture<?>[] commits =
                batches.stream().collect(Collectors.groupingBy(InheritedBatch::inode)).values().stream()
                        .sorted(Comparator.comparing(
                                ofFile -> !ofFile.get(0).commit().hasEarlierEffects()))
                        .map(ofFile -> CompletableFuture.runAsync(
                                () -> commit(ofFile, inodes.get(ofFile.get(0).inode())),
                                services.threads().workers()))
                        .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(commits).join();
    }

    private void commit(List<InheritedBatch> ofFile, @Nullable Identity identity) {
        if (identity == null) {
            LOG.error(
                    "data written to {} is lost, because the file no longer exists",
                    ofFile.get(0).inode());
            ofFile.forEach(InheritedBatch::end);
        } else {
            parts.files.with(identity, file -> file.writer().recover(ofFile));
        }
    }
}
