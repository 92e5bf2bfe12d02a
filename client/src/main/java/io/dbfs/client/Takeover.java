package io.dbfs.client;

import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.contents.UnseenErrors;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.inode.UnsyncedFiles;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.model.Identity;
import io.dbfs.client.operations.Directories;
import io.dbfs.client.operations.FileOperations;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.client.takeover.InheritedBatch;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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

    private final KeptStore store;
    private final AttributeService stats;
    private final FileOperations files;
    private final Directories directories;
    private final FileLocks locks;
    private final HomeClusters homes;
    private final UnsyncedFiles unsynced;
    private final UnseenErrors unseenErrors;
    private final FileQuotas quotas;
    private final HeapBudget budget;
    private final Executor workers;

    Takeover(
            KeptStore store,
            AttributeService stats,
            FileOperations files,
            Directories directories,
            FileLocks locks,
            HomeClusters homes,
            UnsyncedFiles unsynced,
            UnseenErrors unseenErrors,
            FileQuotas quotas,
            HeapBudget budget,
            Executor workers) {
        this.store = store;
        this.stats = stats;
        this.files = files;
        this.directories = directories;
        this.locks = locks;
        this.homes = homes;
        this.unsynced = unsynced;
        this.unseenErrors = unseenErrors;
        this.quotas = quotas;
        this.budget = budget;
        this.workers = workers;
    }

    /** Waits for the servers for as long as it takes, because nothing can be served without the journal, the handles and the writes. */
    void run(Runnable recoverJournal) {
        List<InheritedBatch> batches = InheritedBatch.claim(store);
        List<HandleRecords.Inherited> handles = HandleRecords.live(store).claim();
        // The journal is recovered first, because the supernode does not know the files that it creates.
        recoverJournal.run();
        Map<InodeId, Identity> inodes = identities(Stream.concat(
                        handles.stream().map(handle -> handle.target().inode()),
                        batches.stream().map(InheritedBatch::inode))
                .distinct()
                .toList());
        // Handles and locks are restored before the writes, because locks fence the commits and handles report their
        // failures.
        Runnable releaseEndedLocks = locks.restore(restore(handles, inodes), homes::of);
        commit(batches, inodes);
        releaseEndedLocks.run();
        identities(unsynced.inherited()).values().forEach(unsynced::add);
        // The previous daemon may have died before it released the files that it had deleted.
        quotas.closedOrphan();
        LOG.info("took over {} handles and {} uncommitted write batches", handles.size(), batches.size());
    }

    /** Runs a step until it succeeds. */
    static void retry(Runnable step) {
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
            retry(() -> stats.identities(some).stream()
                    .filter(Objects::nonNull)
                    .forEach(identity -> found.put(identity.inode(), identity)));
        }
        return found;
    }

    /** Returns the handles of files. Those that cannot be restored fail with EIO from now on. */
    private Map<HandleId, FileLocks.Reopened> restore(
            List<HandleRecords.Inherited> handles, Map<InodeId, Identity> inodes) {
        Map<Long, KeptRecord> errors = store.claimNewest(RecordKind.WRITE_ERROR, KeptRecord::owner);
        Map<HandleId, FileLocks.Reopened> reopened = new HashMap<>();
        for (HandleRecords.Inherited handle : handles) {
            InodeId inode = handle.target().inode();
            Identity identity = inodes.get(inode);
            try {
                if (handle.target().isDirectory()) {
                    directories.restore(handle);
                } else if (identity == null) {
                    throw new FsException(Errno.ESTALE, "the file no longer exists");
                } else {
                    files.with(identity, file -> {
                        Optional.ofNullable(errors.remove(inode.value())).ifPresent(file.errors()::restore);
                        files.restore(handle, identity);
                        HomeCluster home = homes.of(identity.home());
                        reopened.put(handle.id(), new FileLocks.Reopened(file, home, budget.account(handle.uid())));
                    });
                }
            } catch (FsException e) {
                LOG.error("a handle of {} is lost, and its use fails with EIO: {}", inode, e.getMessage());
                handle.record().release();
            }
        }
        errors.values().forEach(unseenErrors::restore);
        return reopened;
    }

    /** Commits several files at once. Commits that had begun go first, while their cluster still remembers the outcomes. */
    private void commit(List<InheritedBatch> batches, Map<InodeId, Identity> inodes) {
        CompletableFuture<?>[] commits =
                batches.stream().collect(Collectors.groupingBy(InheritedBatch::inode)).values().stream()
                        .sorted(Comparator.comparing(
                                ofFile -> !ofFile.get(0).commit().hasEarlierEffects()))
                        .map(ofFile -> CompletableFuture.runAsync(
                                () -> commit(ofFile, inodes.get(ofFile.get(0).inode())), workers))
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
            files.with(identity, file -> file.writer().recover(ofFile));
        }
    }
}
