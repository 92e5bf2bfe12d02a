package io.dbfs.client.chunk;

import io.dbfs.client.codec.PlacementCodec;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkRead;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Transfers chunks over the framed TCP protocol. Blocking replies are awaited on its own bounded thread pool. */
public final class WireChunkTransport implements ChunkTransport {
    /** Concurrent waits for nodes. Further transfers queue; their number is bounded by the buffers they use. */
    private static final int WAITING_MAX = 64;

    private static final long IDLE_SECONDS = 30;

    private final Channels channels;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoClock;
    private final ChunkTransportOptions options;
    private final UnusableReplicas unusable;
    private final ReadLatencies latencies;
    private final @Nullable DescriptorReads files;
    private final LateReads late = new LateReads();
    private final HedgeBudget hedges = new HedgeBudget();
    private final ThreadPoolExecutor waiting;
    private final Executor readers;
    private final ReplicaOrder replicaOrder;
    private final BadReplicaListener listener;
    private final Function<ChunkReplica, ChunkRead> reads = this::attempt;

    /**
     * Uses the given channels but does not close them.
     *
     * @param timer runs short tasks: timeouts and hedged requests
     * @param nanoClock counts nanoseconds from any origin
     */
    public WireChunkTransport(
            Channels channels,
            BadReplicaListener listener,
            ScheduledExecutorService timer,
            LongSupplier nanoClock,
            ChunkTransportOptions options) {
        this.channels = channels;
        this.timer = timer;
        this.nanoClock = nanoClock;
        this.options = options;
        this.unusable = new UnusableReplicas(nanoClock);
        this.files = options.readsHostFiles() ? new DescriptorReads(timer, nanoClock) : null;
        this.latencies = new ReadLatencies(options.hedgeAfterMin());
        this.waiting = new ThreadPoolExecutor(
                WAITING_MAX,
                WAITING_MAX,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.factory("chunks"));
        waiting.allowCoreThreadTimeOut(true);
        this.readers = task -> waiting.execute(CurrentOperation.carry(task));
        this.replicaOrder = new ReplicaOrder(options.localHosts(), nanoClock);
        this.listener = listener;
    }

    @Override
    public ChunkUpload open(ChunkPlacement placement, int bytesMax, Duration stallTimeout) {
        Duration limit = stallTimeout.compareTo(options.stallTimeout()) < 0 ? stallTimeout : options.stallTimeout();
        return new WireChunkUpload(placement, bytesMax, channels.wire(), limit, waiting);
    }

    @Override
    public CompletableFuture<Void> read(ChunkPlacement chunk, int offset, ByteBuffer target) {
        if (chunk.layout().spansShards(offset, target.remaining())) {
            return readParts(chunk, offset, target, chunk.layout().shardBytes());
        }
        ReplicatedRead read = begin(chunk, offset, target);
        if (chunk.replicas().size() < 2 || target.remaining() <= BlockChecksums.BLOCK_BYTES) {
            return read.result();
        }
        return read.result()
                .exceptionallyCompose(failure -> read.isDamageFound()
                        ? readParts(chunk, offset, target, BlockChecksums.BLOCK_BYTES)
                        : CompletableFuture.failedFuture(failure));
    }

    @Override
    public boolean readLocal(ChunkPlacement chunk, int offset, ByteBuffer target) {
        if (chunk.layout().isEncoded()) {
            return chunk.layout()
                    .holding(offset, target.remaining())
                    .map(shard -> readLocal(shard, chunk.layout().offsetInShard(offset), target))
                    .orElse(false);
        }
        return files != null && files.readLocal(chunk, offset, target);
    }

    /** Reads shard by shard, or block by block if no single replica has all blocks intact. */
    private CompletableFuture<Void> readParts(ChunkPlacement chunk, int offset, ByteBuffer target, int partBytes) {
        List<CompletableFuture<Void>> parts = new ArrayList<>();
        for (int done = 0; done < target.remaining(); ) {
            int count = Math.min(partBytes - (offset + done) % partBytes, target.remaining() - done);
            parts.add(read(chunk, offset + done, target.slice(target.position() + done, count)));
            done += count;
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public boolean isOutdated(ChunkPlacement placement) {
        return unusable.isOutdated(placement);
    }

    private ReplicatedRead begin(ChunkPlacement chunk, int offset, ByteBuffer target) {
        int length = target.remaining();
        long startNanos = nanoClock.getAsLong();
        ReplicatedRead read =
                new ReplicatedRead(chunk, offset, target, reads, readers, late, replicaOrder, unusable, listener);
        read.readNext();
        hedges.earn();
        if (chunk.replicas().size() > 1 && !read.result().isDone()) {
            hedge(read, length, options.sharesReads() && !chunk.layout().isEncoded());
        }
        CompletableFuture<Void> _ =
                read.result().thenRun(() -> latencies.took(length, nanoClock.getAsLong() - startNanos));
        return read;
    }

    private ChunkRead attempt(ChunkReplica replica) {
        return new ChunkRead(channels.wire(), replica.node(), replica.address(), options.readTimeout(), files);
    }

    /** Also sends a slow read to a faster replica, or after a delay to any other replica if the budget allows it. */
    private void hedge(ReplicatedRead read, int length, boolean shares) {
        long lateNanos = options.hedgeAfterMin().toNanos();
        long slowNanos = latencies.slowAfterNanos(length);
        ScheduledFuture<?> second = timer.schedule(
                () -> {
                    if (read.result().isDone()) {
                        return;
                    }
                    if (shares) {
                        late.add(read);
                    }
                    ScheduledFuture<?> _ =
                            timer.schedule(() -> hedgeNow(read), slowNanos - lateNanos, TimeUnit.NANOSECONDS);
                },
                lateNanos,
                TimeUnit.NANOSECONDS);
        CompletableFuture<Void> _ = read.result().whenComplete((ignored, failure) -> second.cancel(false));
    }

    private void hedgeNow(ReplicatedRead read) {
        if (!read.result().isDone() && hedges.spend()) {
            read.readNext();
        }
    }

    @Override
    public CompletableFuture<Void> sync(ChunkReplica replica, Collection<ChunkPlacement> chunks) {
        SyncChunksRequest.Builder request =
                SyncChunksRequest.newBuilder().setNodeId(replica.node().value());
        for (ChunkPlacement chunk : chunks) {
            request.addChunkIds(chunk.chunk().value());
            if (!chunk.capability().isEmpty()) {
                request.addCapabilities(PlacementCodec.bytes(chunk.capability()));
            }
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        ChunkControlGrpc.newStub(channels.control(replica.address()))
                .withDeadlineAfter(options.syncTimeout())
                .syncChunks(request.build(), new StreamObserver<>() {
                    @Override
                    public void onNext(SyncChunksReply reply) {
                        try {
                            Refusals.check(reply.getRefusal());
                            done.complete(null);
                        } catch (FsException refusal) {
                            done.completeExceptionally(refusal);
                        }
                    }

                    @Override
                    public void onError(Throwable failure) {
                        boolean late = Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
                        done.completeExceptionally(new FsException(
                                late ? Errno.ETIMEDOUT : Errno.ENOTCONN,
                                "sync on " + replica.node() + ": " + failure.getMessage(),
                                failure));
                    }

                    @Override
                    public void onCompleted() {
                        done.completeExceptionally(
                                new FsException(Errno.ENOTCONN, "sync on " + replica.node() + ": no reply"));
                    }
                });
        return done;
    }

    /** Number of files open for short-circuit reads. */
    int openFiles() {
        return files == null ? 0 : files.openFiles();
    }

    /** Stops its threads once their pending transfers have ended. The channels' owner closes them. */
    @Override
    public void close() {
        waiting.shutdown();
        if (files != null) {
            files.close();
        }
    }

    /** Recent read latencies, for small and large reads, to decide when a read is slow. Thread-safe. */
    static final class ReadLatencies {
        private static final int SMALL_BYTES = 64 * 1024;
        private static final int SAMPLES = 128;
        private static final int RECOMPUTED_EVERY = 16;

        private final long minNanos;
        private final Recent small = new Recent();
        private final Recent large = new Recent();

        ReadLatencies(Duration min) {
            this.minNanos = min.toNanos();
        }

        void took(int bytes, long nanos) {
            recent(bytes).add(nanos);
        }

        /** The 95th percentile for reads of this size, at least the configured minimum. */
        long slowAfterNanos(int bytes) {
            return Math.max(minNanos, recent(bytes).p95());
        }

        private Recent recent(int bytes) {
            return bytes <= SMALL_BYTES ? small : large;
        }

        private static final class Recent {
            private final long[] samples = new long[SAMPLES];
            private long count;
            private long p95;

            synchronized void add(long nanos) {
                samples[(int) (count++ % SAMPLES)] = nanos;
                if (count % RECOMPUTED_EVERY == 0) {
                    long[] sorted = Arrays.copyOf(samples, (int) Math.min(count, SAMPLES));
                    Arrays.sort(sorted);
                    p95 = sorted[sorted.length * 95 / 100];
                }
            }

            synchronized long p95() {
                return p95;
            }
        }
    }
}
