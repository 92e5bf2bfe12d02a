package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.LatencyHistogram;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs sealed chunks in the background, starting when they are sealed, so that a later fsync has little left to do. Queued
 * chunks are synced as a group: each file, then each folder once.
 */
final class ChunkSyncer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkSyncer.class);
    private static final int GROUP_MAX = 16;

    private final ChunkFiles files;
    private final Consumer<ChunkId> damaged;
    private final BlockingQueue<Pending> queue;
    private final ConcurrentMap<ChunkId, Pending> pending = new ConcurrentHashMap<>();
    /** Folders that may exist, but whose names are not durable yet. */
    private final Set<Path> newFolders = ConcurrentHashMap.newKeySet();

    private final ExecutorService workers;
    private final LatencyHistogram syncs = new LatencyHistogram();
    private final LongSupplier nanoTime = System::nanoTime;
    private final SyncTimes times = new SyncTimes(nanoTime);

    /** A sealed chunk that is not durable yet. The syncer owns its file. */
    private record Pending(ChunkId id, FileChannel file, CompletableFuture<Void> done) {}

    /** {@code damaged} receives chunks whose sync failed: the contents of their files are undefined from then on. */
    ChunkSyncer(ChunkFiles files, int threads, int pendingMax, Consumer<ChunkId> damaged) {
        this.files = files;
        this.damaged = damaged;
        this.queue = new ArrayBlockingQueue<>(pendingMax);
        this.workers = Executors.newFixedThreadPool(threads, DaemonThreads.factory("chunk-sync"));
    }

    /** Creates the folder of a chunk if it is missing. It is then durable, even if another thread created it. */
    void prepareFolder(ChunkId id) throws IOException {
        Path folder = files.folder(id);
        if (!Files.isDirectory(folder) || newFolders.contains(folder)) {
            newFolders.add(folder);
            if (Files.notExists(files.root()) && files.isMounted()) {
                createFolder(files.root());
                DurableFiles.sync(files.root().resolve(".."));
            }
            createFolder(folder);
            DurableFiles.sync(files.root());
            newFolders.remove(folder);
        }
    }

    /** Never creates parent directories, which are missing if the disk has been unmounted. */
    private static void createFolder(Path folder) throws IOException {
        try {
            Files.createDirectory(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
    }

    /** Takes ownership of a chunk's file and queues it. Blocks for the disk if the queue is full. */
    void add(ChunkId id, FileChannel file) {
        Pending added = new Pending(id, file, new CompletableFuture<>());
        pending.put(id, added);
        if (queue.offer(added)) {
            workers.execute(this::syncGroup);
        } else {
            sync(List.of(added));
        }
    }

    /** See {@link ChunkStore#syncTime}. */
    Duration syncTime() {
        return times.average();
    }

    /** Removes a deleted chunk from the queue. */
    void forget(ChunkId id) {
        pending.remove(id);
    }

    /** How long the disk takes to make a chunk durable. */
    LatencyHistogram syncs() {
        return syncs;
    }

    /** Chunks that are not durable yet. */
    int pending() {
        return pending.size();
    }

    /** Completes when a chunk is durable; empty if no sync is pending. */
    Optional<CompletableFuture<Void>> durable(ChunkId id) {
        return Optional.ofNullable(pending.get(id)).map(Pending::done);
    }

    private void syncGroup() {
        List<Pending> group = new ArrayList<>();
        queue.drainTo(group, GROUP_MAX);
        if (!group.isEmpty()) {
            sync(group);
        }
    }

    private void sync(List<Pending> group) {
        Map<Pending, IOException> failures = new HashMap<>();
        Set<Path> folders = new LinkedHashSet<>();
        for (Pending chunk : group) {
            try (FileChannel file = chunk.file()) {
                if (chunk.equals(pending.get(chunk.id()))) {
                    long began = nanoTime.getAsLong();
                    file.force(false);
                    long took = nanoTime.getAsLong() - began;
                    syncs.record(took);
                    times.add(took);
                    folders.add(files.folder(chunk.id()));
                }
            } catch (IOException e) {
                failures.put(chunk, e);
            }
        }
        for (Path folder : folders) {
            try {
                DurableFiles.sync(folder);
            } catch (IOException e) {
                group.stream()
                        .filter(chunk -> files.folder(chunk.id()).equals(folder))
                        .forEach(chunk -> failures.putIfAbsent(chunk, e));
            }
        }
        group.forEach(chunk -> finish(chunk, Optional.ofNullable(failures.get(chunk))));
    }

    private void finish(Pending chunk, Optional<IOException> failure) {
        if (failure.isPresent() && chunk.equals(pending.get(chunk.id()))) {
            // After a failed force the kernel may have dropped the dirty pages and a second force would succeed.
            LOG.error("sync of chunk {} failed; the replica is discarded", chunk.id(), failure.get());
            discard(chunk);
            Errno errno = files.isMounted() ? Errno.EIO : Errno.ENOTCONN;
            chunk.done().completeExceptionally(new FsException(errno, "sync of chunk " + chunk.id() + " failed"));
        } else {
            chunk.done().complete(null);
            pending.remove(chunk.id(), chunk);
        }
    }

    private void discard(Pending chunk) {
        try {
            damaged.accept(chunk.id());
            pending.remove(chunk.id(), chunk);
        } catch (FsException e) {
            LOG.warn("chunk {} cannot be discarded: {}", chunk.id(), e.getMessage());
            // Its file remains, and later syncs must not take it for durable.
            pending.put(chunk.id(), chunk);
        }
    }

    @Override
    public void close() {
        if (!DaemonThreads.finish(workers)) {
            LOG.warn("{} chunks are not durable yet, and the store was closed", pending.size());
        }
    }
}
