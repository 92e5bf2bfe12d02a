package io.dbfs.cluster.chunk;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.rpc.bulk.ChunkWrite;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/**
 * Accesses the disks of this process, which saves the cost of a TLS connection to itself. Each access has a thread and a buffer of
 * its own, so that the caller can abandon it if the disk hangs. Thread-safe.
 */
public final class LocalDisks {
    private static final long IDLE_BYTES_MAX = 8L << 20;
    private static final long PIECES_BYTES_MAX = 16L << 20;
    private static final int BUFFERS_AT_ONCE = 8;

    private final ServedDisks disks;
    private final BufferPool buffers = BufferPool.forDirectIo(IDLE_BYTES_MAX, BUFFERS_AT_ONCE);
    private final BufferPool pieces = BufferPool.forDirectIo(PIECES_BYTES_MAX, BUFFERS_AT_ONCE);

    /** The limits of the disks bound the number of threads. Idle ones exit. */
    private final Executor threads = Executors.newCachedThreadPool(DaemonThreads.factory("local-disk"));

    public LocalDisks(ServedDisks disks) {
        this.disks = disks;
    }

    /** Fills a buffer of at most one frame with verified bytes. Fails as the store does, or with ETIMEDOUT. */
    public void read(int node, ChunkId file, int offset, ByteBuffer target, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        ServedDisk disk = disks.require(node);
        ByteBuffer buffer = buffers.takeBeyondLimit(ChunkWrite.FRAME_BYTES_MAX);
        ByteBuffer bytes = buffer.slice(0, target.remaining());
        if (!Uninterruptibles.tryAcquireUninterruptibly(disk.reads, timeout)) {
            buffers.release(buffer);
            throw timedOut(node);
        }
        CompletableFuture<Void> reading = CompletableFuture.runAsync(() -> fill(disk, file, offset, bytes), threads);
        try {
            await(node, file, reading, Duration.ofNanos(deadlineNanos - System.nanoTime()));
            target.put(bytes.flip());
        } finally {
            Future<?> _ = reading.whenComplete((done, failure) -> buffers.release(buffer));
        }
    }

    private static void fill(ServedDisk disk, ChunkId file, int offset, ByteBuffer bytes) {
        long began = disk.traffic().exchanges().begin();
        try {
            if (disk.store.read(file, offset, bytes) < bytes.capacity()) {
                throw new FsException(Errno.EINVAL, "read of chunk " + file + " beyond its end");
            }
        } finally {
            disk.traffic().exchanges().end(began);
            disk.reads.release();
        }
    }

    /** Starts writing a shard. Fails with EBUSY if the disk has too many uploads. The timeout applies to each call of the result. */
    public ShardUpload upload(int node, ChunkId shard, int bytesMax, Duration timeout) {
        ServedDisk disk = disks.require(node);
        if (!disk.uploads.tryAcquire()) {
            throw disk.busy();
        }
        return new LocalUpload(disk, shard, bytesMax, pieces, threads, step -> await(node, shard, step, timeout));
    }

    private static void await(int node, ChunkId file, Future<?> access, Duration timeout) {
        try {
            Uninterruptibles.getUninterruptibly(access, timeout);
        } catch (TimeoutException e) {
            throw timedOut(node);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof FsException failure
                    ? failure
                    : new FsException(Errno.ENOTCONN, "chunk " + file + " on node " + node + ": " + e.getMessage(), e);
        }
    }

    private static FsException timedOut(int node) {
        return new FsException(Errno.ETIMEDOUT, "the disk of node " + node + " is not responding");
    }
}
