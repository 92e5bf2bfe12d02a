package io.dbfs.cluster.chunk.store;

import com.google.common.base.Throwables;
import com.google.common.collect.Comparators;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the folders of a store in the background, so that the time to start does not depend on the number of chunks. A folder
 * is recovered ahead of its turn when one of its chunks is to be created, deleted or synced. Reads need not wait, because they
 * verify checksums. Thread-safe.
 */
final class ChunkRecovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkRecovery.class);

    private final ChunkFiles files;
    private final FolderRecovery folders;
    private final Consumer<List<ChunkEntry>> found;

    /** A lock for each folder that has not been recovered, the newest first. */
    private final Map<Path, Object> pending = new ConcurrentSkipListMap<>(Comparator.reverseOrder());

    /** One thread for the sweep, and one for folders that a caller waits for. */
    private final ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.factory("chunk-recovery"));

    private final Instant lastChange;
    private volatile boolean closed;

    /** @param found is given the chunks of each folder, once */
    ChunkRecovery(ChunkFiles files, FolderRecovery folders, Consumer<List<ChunkEntry>> found, Instant now)
            throws IOException {
        this.files = files;
        this.folders = folders;
        this.found = found;
        Instant newest = Instant.MIN;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(files.root())) {
            for (Path folder : all) {
                BasicFileAttributes attributes =
                        Files.readAttributes(folder, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (attributes.isDirectory()) {
                    pending.put(folder, new Object());
                    // A folder that changed while the clock was ahead must not hide the chunks that are at risk.
                    Instant changed = attributes.lastModifiedTime().toInstant();
                    newest = changed.isAfter(now) ? newest : Comparators.max(newest, changed);
                }
            }
        }
        lastChange = newest;
    }

    /** Starts to recover all folders, and waits a short time for that, which is enough for a small store. */
    void start(Duration timeout) throws IOException {
        try {
            CompletableFuture.runAsync(this::recoverAll, threads).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException large) {
            LOG.info("{} chunk folders are still being checked in the background", pending.size());
        } catch (ExecutionException e) {
            throw new IOException("cannot check the chunks in " + files.root() + ": " + Throwables.getRootCause(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while checking the chunks in " + files.root(), e);
        }
    }

    boolean isComplete() {
        return pending.isEmpty();
    }

    /** Recovers every folder that is left. A folder that fails is tried again when it is needed. */
    void recoverAll() {
        FsException first = null;
        for (Path folder : pending.keySet()) {
            try {
                if (!closed) {
                    recover(folder);
                }
            } catch (FsException failure) {
                LOG.warn("{}", failure.getMessage());
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Returns when the folder of a chunk has been recovered. */
    void require(ChunkId id) {
        if (!isComplete()) {
            recover(files.folder(id));
        }
    }

    /**
     * As {@link #require}, without blocking. Fails if a power loss has torn the chunk, because its writer may have survived and must
     * not be told that the chunk is durable.
     */
    CompletableFuture<Void> recovered(ChunkId id, Consumer<ChunkId> torn) {
        return (isComplete() || !pending.containsKey(files.folder(id))) && !folders.mayBeTorn(id)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> requireIntact(id, torn), threads);
    }

    private void requireIntact(ChunkId id, Consumer<ChunkId> torn) {
        require(id);
        if (folders.mayBeTorn(id)) {
            try {
                int _ = WholeChunkReader.verify(files.find(id), bytes -> {});
                folders.verified(id);
            } catch (FsException e) {
                if (e.errno() == Errno.EIO) {
                    torn.accept(id);
                }
                throw e;
            } catch (IOException e) {
                throw DiskErrors.of(files, "verification of chunk " + id, e);
            }
        }
    }

    private void recover(Path folder) {
        Object lock = pending.get(folder);
        // A failed sync deletes its chunk, which can happen on the thread that is recovering the folder.
        if (lock == null || Thread.holdsLock(lock)) {
            return;
        }
        synchronized (lock) {
            if (pending.containsKey(folder)) {
                try {
                    found.accept(folders.recover(folder, lastChange));
                } catch (IOException e) {
                    throw DiskErrors.of(files, "recovery of " + folder, e);
                }
                pending.remove(folder);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        if (!DaemonThreads.finish(threads)) {
            LOG.warn("a chunk folder is still being checked after shutdown");
        }
    }
}
