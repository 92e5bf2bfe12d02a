package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.rpc.bulk.ChunkWrite;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a shard to a disk of this process. Its steps run in order on other threads, and the first failure skips the rest. */
final class LocalUpload implements ShardUpload {
    private static final Logger LOG = LoggerFactory.getLogger(LocalUpload.class);

    private final ServedDisk disk;
    private final ChunkId shard;
    private final Executor threads;
    private final Consumer<Future<?>> boundedWait;
    private final long began;
    private final CompletableFuture<ChunkCollector> created;
    private CompletableFuture<?> lastStep;
    private int length;

    /** Takes over one of the disk's permits for uploads. {@code boundedWait} throws the failure of a step, or a timeout. */
    LocalUpload(
            ServedDisk disk,
            ChunkId shard,
            int bytesMax,
            BufferPool pieces,
            Executor threads,
            Consumer<Future<?>> boundedWait) {
        this.disk = disk;
        this.shard = shard;
        this.threads = threads;
        this.boundedWait = boundedWait;
        began = disk.traffic().exchanges().begin();
        created = CompletableFuture.supplyAsync(
                () -> new ChunkCollector(
                        disk.store.create(shard, bytesMax), pieces, ChunkWrite.FRAME_BYTES_MAX, Runnable::run),
                threads);
        lastStep = created;
    }

    /** A step that has timed out may still read the caller's buffer. This is harmless, because the shard is then never sealed. */
    @Override
    public void append(ByteBuffer bytes, int[] checksums) {
        ByteBuffer source = bytes.duplicate();
        int count = source.remaining();
        length += count;
        then(file -> {
            file.room(count).put(source);
            file.add(count, checksums);
        });
        boundedWait.accept(lastStep);
    }

    @Override
    public void seal() {
        int expected = length;
        then(file -> {
            if (!file.seal(expected)) {
                throw new FsException(Errno.EINVAL, "shard " + shard + " sealed at " + expected + " bytes");
            }
            disk.store.sync(List.of(shard)).join();
        });
    }

    @Override
    public void awaitDurable() {
        boundedWait.accept(lastStep);
    }

    private void then(Consumer<ChunkCollector> step) {
        lastStep = lastStep.thenRunAsync(() -> step.accept(created.join()), threads);
    }

    /** Does not wait. The permit is returned when the disk has responded. */
    @Override
    public void close() {
        Future<?> _ = lastStep.whenCompleteAsync((done, failure) -> release(), threads);
    }

    private void release() {
        try {
            if (!created.isCompletedExceptionally()) {
                created.join().close();
            }
        } catch (RuntimeException failure) {
            LOG.warn("shard {} could not be closed", shard, failure);
        } finally {
            disk.traffic().exchanges().end(began);
            disk.uploads.release();
        }
    }
}
