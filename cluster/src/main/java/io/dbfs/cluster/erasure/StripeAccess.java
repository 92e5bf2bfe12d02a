package io.dbfs.cluster.erasure;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.cluster.chunk.ShardedChunks;
import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.AddShardsRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.LocateShardsReply;
import io.dbfs.proto.LocateShardsRequest;
import io.dbfs.proto.StripesGrpc;
import io.dbfs.rpc.leader.GroupCalls;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The erasure coding of a storage process: it serves encoded chunks, and writes shards. Thread-safe. */
public final class StripeAccess implements ShardedChunks {
    private static final int CACHED_MAX = 1024;
    private static final Duration CACHED = Duration.ofSeconds(5);
    /** These reads have their own limit, because they wait for reads of shards, which count against the limits of the disks. */
    private static final int READS_MAX = 16;

    private static final long READ_WAIT_SECONDS = 4;

    private final ShardIo io;
    private final GroupCalls leader;
    private final BooleanSupplier isUsed;
    private final Executor lookups;
    private final Semaphore reads = new Semaphore(READS_MAX, true);
    private final Cache<ChunkId, LocateShardsReply> located = Caffeine.newBuilder()
            .maximumSize(CACHED_MAX)
            .expireAfterWrite(CACHED)
            .executor(Runnable::run)
            .build();

    /** {@code lookups} runs calls to the leader for threads that must not block. */
    public StripeAccess(ShardIo io, GroupCalls leader, BooleanSupplier isUsed, Executor lookups) {
        this.io = io;
        this.leader = leader;
        this.isUsed = isUsed;
        this.lookups = lookups;
    }

    /** Writes the shards of a task durably, and then records them. Blocks. */
    public void write(CopyTask task) {
        leader.callOnce(
                StripesGrpc.getAddShardsMethod(),
                AddShardsRequest.newBuilder()
                        .addLabels(StripeWriter.write(io, task))
                        .build());
    }

    @Override
    public boolean mayExist() {
        return isUsed.getAsBoolean();
    }

    @Override
    public void read(ChunkId chunk, int offset, ByteBuffer target) {
        if (!Uninterruptibles.tryAcquireUninterruptibly(reads, Duration.ofSeconds(READ_WAIT_SECONDS))) {
            throw new FsException(Errno.EAGAIN, READS_MAX + " reads of encoded chunks are in progress");
        }
        try {
            LocateShardsReply known = Objects.requireNonNullElseGet(located.getIfPresent(chunk), () -> locate(chunk));
            try {
                reader(known).read(offset, target);
            } catch (FsException failure) {
                LocateShardsReply current = locate(chunk);
                if (current.equals(known)) {
                    throw failure;
                }
                reader(current).read(offset, target);
            }
        } finally {
            reads.release();
        }
    }

    private StripeReader reader(LocateShardsReply shards) {
        return new StripeReader(io, shards.getChunks(0), shards.getNodesList());
    }

    private LocateShardsReply locate(ChunkId chunk) {
        LocateShardsReply reply = ask(List.of(chunk));
        if (reply.getChunksCount() == 0) {
            located.invalidate(chunk);
            throw new FsException(Errno.ENOENT, "chunk " + chunk + " is not stored here");
        }
        located.put(chunk, reply);
        return reply;
    }

    private LocateShardsReply ask(List<ChunkId> chunks) {
        try {
            return leader.callOnce(
                    StripesGrpc.getLocateShardsMethod(),
                    LocateShardsRequest.newBuilder()
                            .addAllChunkIds(Lists.transform(chunks, ChunkId::value))
                            .build());
        } catch (FsException failure) {
            throw new FsException(
                    Errno.EAGAIN, "the leader cannot be asked for shards: " + failure.getMessage(), failure);
        }
    }

    /** Recorded shards are always on their disks. A stripe is as durable as two replicas if it has one more than a read needs. */
    @Override
    public CompletableFuture<List<ChunkId>> withoutDurable(List<ChunkId> chunks) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Set<Long> durable = Lists.partition(chunks, ContentsLimits.REPLY_ENTRIES_MAX).stream()
                            .flatMap(page -> ask(page).getChunksList().stream())
                            .filter(chunk -> Redundancy.spare(chunk.getStripe(), node -> true) > 0)
                            .map(ChunkInfo::getId)
                            .collect(Collectors.toSet());
                    return chunks.stream()
                            .filter(chunk -> !durable.contains(chunk.value()))
                            .toList();
                },
                lookups);
    }
}
