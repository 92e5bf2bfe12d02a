package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.support.host.FilesystemId;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Stores each chunk as a file of one directory tree. */
public final class FileChunkStore implements ChunkStore {

    /** Below this, copying is cheaper than a sendfile(2) call of its own, which wakes the receiver twice. */
    private static final int RANGE_BYTES_MIN = 256 << 10;

    private static final Duration RECOVERY_WAIT = Duration.ofSeconds(2);

    private final ChunkStoreOptions options;
    private final ChunkFiles files;
    private final ChunkListing listing;
    private final OpenChunks open;
    private final ChunkSyncer syncer;
    private final ChunkRecovery recovery;
    private final String filesystem;
    private final AtomicLong chunks = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    /** Free bytes promised to chunks that are being written. */
    private final AtomicLong promisedBytes = new AtomicLong();
    /** The format of new chunks. */
    private volatile ChunkFormat format = ChunkFormat.PAGES;

    private FileChunkStore(ChunkStoreOptions options) throws IOException {
        this.options = options;
        DurableFiles.createDirectories(options.root());
        this.filesystem = FilesystemId.of(options.root());
        this.files = new ChunkFiles(options.root());
        this.listing = new ChunkListing(files);
        this.open = new OpenChunks(files, options.openFilesMax());
        this.syncer = new ChunkSyncer(files, options.syncThreads(), options.pendingSyncsMax(), this::delete);
        this.recovery = new ChunkRecovery(
                files,
                new FolderRecovery(files, syncer),
                found -> count(
                        found.size(),
                        found.stream().mapToLong(ChunkEntry::length).sum()),
                InstantSource.system().instant());
    }

    /**
     * Opens the store. The recovery after a crash continues in the background if the store is large.
     *
     * @throws IOException if the directory cannot be created, read or cleaned
     */
    public static FileChunkStore open(ChunkStoreOptions options) throws IOException {
        FileChunkStore store = new FileChunkStore(options);
        try {
            store.recovery.start(RECOVERY_WAIT);
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public void writeAs(ChunkFormat of) {
        format = of;
    }

    @Override
    public void describe(Metrics metrics) {
        ChunkStore.super.describe(metrics);
        metrics.histogram("dbfs_chunk_sync_seconds", "Latency of syncing a chunk to disk.", syncer.syncs());
        metrics.gauge("dbfs_chunk_syncs_pending", "Chunks that are not durable yet.", syncer::pending);
    }

    @Override
    public WritableChunk create(ChunkId id, int bytesMax) {
        recovery.require(id);
        if (Files.exists(files.find(id).path())) {
            throw new FsException(Errno.EEXIST, "chunk " + id + " already exists");
        }
        ChunkFormat current = format;
        return begin(id, bytesMax, current, (chunk, length, file) -> publish(chunk, current, length, file));
    }

    @Override
    public WritableChunk replace(ChunkId id, int bytesMax) {
        recovery.require(id);
        // The format must not be older than that of the damaged file, or lookups would still find that file.
        ChunkFormat current = Files.exists(files.sealed(id, ChunkFormat.PAGES)) ? ChunkFormat.PAGES : format;
        return begin(id, bytesMax, current, (chunk, length, file) -> replace(chunk, current, length, file));
    }

    private WritableChunk begin(ChunkId id, int bytesMax, ChunkFormat current, Sealing sealing) {
        Promise promise = new Promise(bytesMax == 0 ? options.usualChunkBytes() : bytesMax, sealing);
        try {
            long left = usableFreeBytes();
            if (left < promisedBytes.get()) {
                throw new FsException(
                        files.isMounted() ? Errno.ENOSPC : Errno.ENOTCONN,
                        "chunk " + id + ": " + left + " bytes are left (expected: " + promisedBytes.get()
                                + " for chunks being written)");
            }
            syncer.prepareFolder(id);
            return new FileWritableChunk(files, id, current, options.directIo(), promise);
        } catch (IOException e) {
            promise.dropped();
            throw DiskErrors.of(files, "create of chunk " + id, e);
        } catch (FsException e) {
            promise.dropped();
            throw e;
        }
    }

    @Override
    public int read(ChunkId id, int offset, ByteBuffer target) {
        return read(id, offset, target, (chunk, rest) -> chunk.read(offset, rest));
    }

    @Override
    public int[] readWithChecksums(ChunkId id, int offset, ByteBuffer target) {
        return read(id, offset, target, (chunk, rest) -> chunk.readWithChecksums(offset, rest));
    }

    @Override
    public Optional<ChunkRange> range(ChunkId id, int offset, int bytes) {
        if (bytes < RANGE_BYTES_MIN || offset < 0) {
            return Optional.empty();
        }
        try {
            return open.range(id, offset, bytes);
        } catch (IOException e) {
            throw DiskErrors.of(files, "open of chunk " + id, e);
        }
    }

    @Override
    public Optional<ChunkFile> file(ChunkId id) {
        try {
            return Optional.of(open.file(id, options.directIo()));
        } catch (IOException e) {
            throw DiskErrors.of(files, "open of chunk " + id, e);
        }
    }

    private <T> T read(ChunkId id, int offset, ByteBuffer target, OpenChunks.Reading<T> reading) {
        if (offset < 0) {
            throw new FsException(Errno.EINVAL, "read of chunk " + id + " at " + offset);
        }
        try {
            return open.read(id, target, reading);
        } catch (IOException e) {
            throw DiskErrors.of(files, "read of chunk " + id, e);
        }
    }

    @Override
    public int length(ChunkId id) {
        try {
            ChunkFiles.Sealed chunk = files.find(id);
            return chunk.lengthInFileOf(Files.size(chunk.path()))
                    .orElseThrow(() -> new FsException(Errno.EIO, "chunk " + id + " is torn"));
        } catch (IOException e) {
            throw DiskErrors.of(files, "size of chunk " + id, e);
        }
    }

    @Override
    public CompletableFuture<Void> sync(Collection<ChunkId> ids, Consumer<ChunkId> torn) {
        return CompletableFuture.allOf(ids.stream()
                .map(id -> recovery.recovered(id, torn).thenCompose(done -> durable(id)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> durable(ChunkId id) {
        Optional<CompletableFuture<Void>> pending = syncer.durable(id);
        if (pending.isPresent()) {
            return pending.get();
        }
        return Files.exists(files.find(id).path())
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new FsException(
                        files.isMounted() ? Errno.ENOENT : Errno.ENOTCONN, "chunk " + id + " is not stored here"));
    }

    @Override
    public boolean delete(ChunkId id) {
        recovery.require(id);
        try {
            ChunkFiles.Sealed chunk = files.find(id);
            long size = Files.size(chunk.path());
            Files.delete(chunk.path());
            chunks.decrementAndGet();
            bytes.addAndGet(-chunk.lengthInFileOf(size).orElse(0));
            return true;
        } catch (IOException e) {
            if (e instanceof NoSuchFileException && files.isMounted()) {
                return false;
            }
            throw DiskErrors.of(files, "delete of chunk " + id, e);
        } finally {
            syncer.forget(id);
            open.invalidate(id);
        }
    }

    @Override
    public void scan(Consumer<ChunkEntry> visitor) {
        recovery.recoverAll();
        listing.scan(visitor);
    }

    @Override
    public List<ChunkEntry> following(ChunkId after) {
        return listing.following(after);
    }

    @Override
    public int verify(ChunkId id, IntConsumer pace) {
        try {
            return WholeChunkReader.verify(files.find(id), pace);
        } catch (IOException e) {
            throw DiskErrors.of(files, "verification of chunk " + id, e);
        }
    }

    @Override
    public Duration syncTime() {
        return syncer.syncTime();
    }

    @Override
    public ChunkUsage usage() {
        return new ChunkUsage(chunks.get(), storedBytes(), Math.max(0, usableFreeBytes() - promisedBytes.get()));
    }

    /** Until all chunks are counted, the used space of the disk stands in, so that the node does not appear empty. */
    private long storedBytes() {
        File disk = options.root().toFile();
        return recovery.isComplete() ? bytes.get() : disk.getTotalSpace() - disk.getFreeSpace();
    }

    @Override
    public String filesystem() {
        return filesystem;
    }

    private long usableFreeBytes() {
        // One statvfs(2) of this directory; FileStore would search all mounts.
        return options.root().toFile().getUsableSpace() - options.reserveBytes();
    }

    @Override
    public void close() {
        recovery.close();
        syncer.close();
        open.close();
    }

    /** Space promised to one chunk; it shrinks as the chunk is written, because the disk's free bytes shrink as well. */
    private final class Promise implements FileWritableChunk.Progress {
        private final Sealing sealing;
        private long bytesLeft;

        Promise(int bytesMax, Sealing sealing) {
            this.sealing = sealing;
            bytesLeft = bytesMax;
            promisedBytes.addAndGet(bytesMax);
        }

        @Override
        public void wrote(int count) {
            release(Math.min(bytesLeft, count));
        }

        @Override
        public void seal(ChunkId id, int length, FileChannel file) throws IOException {
            // All data is written, so release the reservation before sealing waits for the disk.
            release(bytesLeft);
            sealing.seal(id, length, file);
        }

        @Override
        public void dropped() {
            release(bytesLeft);
        }

        private void release(long count) {
            bytesLeft -= count;
            promisedBytes.addAndGet(-count);
        }
    }

    /** Handles a complete chunk and takes ownership of its file. */
    private interface Sealing {
        void seal(ChunkId id, int length, FileChannel file) throws IOException;
    }

    /** Publishes a new chunk, and passes its file to the syncer. */
    private void publish(ChunkId id, ChunkFormat written, int length, FileChannel file) throws IOException {
        Files.move(files.unsealed(id), files.sealed(id, written));
        count(1, length);
        syncer.add(id, file);
    }

    /** Replaces a damaged chunk once the new one is verified and durable. */
    private void replace(ChunkId id, ChunkFormat written, int length, FileChannel file) throws IOException {
        try (file) {
            file.force(false);
        }
        int _ = WholeChunkReader.verify(new ChunkFiles.Sealed(id, written, files.unsealed(id)), bytes -> {});
        ChunkFiles.Sealed damaged = files.find(id);
        boolean replaces = Files.exists(damaged.path());
        long before =
                replaces ? damaged.lengthInFileOf(Files.size(damaged.path())).orElse(0) : 0;
        Path target = files.sealed(id, written);
        Files.move(files.unsealed(id), target, StandardCopyOption.ATOMIC_MOVE);
        if (replaces && !damaged.path().equals(target)) {
            DurableFiles.sync(files.folder(id));
            Files.delete(damaged.path());
        }
        syncer.forget(id);
        open.invalidate(id);
        count(replaces ? 0 : 1, length - before);
        DurableFiles.sync(files.folder(id));
    }

    private void count(long added, long addedBytes) {
        chunks.addAndGet(added);
        bytes.addAndGet(addedBytes);
    }
}
