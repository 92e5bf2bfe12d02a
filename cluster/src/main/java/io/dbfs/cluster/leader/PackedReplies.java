package io.dbfs.cluster.leader;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.StatReply;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Puts packed bytes into replies as inline extents. A small file therefore takes as few requests as before it was packed, and
 * a mount of an export never needs access to a pack. Other mounts read long extents from the nodes when they open a file.
 * An extent that cannot be read stays in the reply as a chunk slice, so that only reading those bytes fails. Thread-safe; no method blocks.
 */
final class PackedReplies {
    /** Reading ahead is optional and must not delay the file that is being opened. */
    private static final int READ_AHEAD_REQUESTS_MAX = 16;

    /** Longer extents are worth a request of their own. */
    private static final int SHORT_BYTES_MAX = 32 << 10;

    private final PackReader packs;
    private final Executor threads;

    /** @param threads may block, and have a bounded queue */
    PackedReplies(PackReader packs, Executor threads) {
        this.packs = packs;
        this.threads = threads;
    }

    static boolean isShort(Extent extent) {
        return extent.getLength() <= SHORT_BYTES_MAX;
    }

    /** Selects the packed extents whose bytes the reply to this request includes. */
    static Predicate<Extent> inlined(OpenRequest request) {
        return extent -> request.getInlinePacks() || isShort(extent);
    }

    CompletableFuture<OpenReply> open(OpenReply reply, Predicate<Extent> inlined) {
        return complete(
                reply,
                reply.getExtentsList().stream().filter(inlined).toList(),
                reply.getChunksList(),
                Integer.MAX_VALUE,
                inline -> with(reply, inline));
    }

    private static OpenReply with(OpenReply reply, UnaryOperator<Extent> inline) {
        List<Extent> extents = reply.getExtentsList().stream().map(inline).toList();
        return reply.toBuilder()
                .clearExtents()
                .addAllExtents(extents)
                .clearChunks()
                .addAllChunks(named(reply.getChunksList(), extents))
                .build();
    }

    CompletableFuture<GetExtentsReply> extents(GetExtentsReply reply) {
        return complete(reply, reply.getExtentsList(), reply.getChunksList(), Integer.MAX_VALUE, inline -> {
            List<Extent> extents = reply.getExtentsList().stream().map(inline).toList();
            return reply.toBuilder()
                    .clearExtents()
                    .addAllExtents(extents)
                    .clearChunks()
                    .addAllChunks(named(reply.getChunksList(), extents))
                    .build();
        });
    }

    CompletableFuture<StatReply> stat(StatReply reply) {
        List<OpenReply> maps = reply.getMapsList();
        return complete(
                reply,
                maps.stream()
                        .flatMap(map -> map.getExtentsList().stream())
                        .filter(PackedReplies::isShort)
                        .toList(),
                maps.stream().flatMap(map -> map.getChunksList().stream()).toList(),
                READ_AHEAD_REQUESTS_MAX,
                inline -> reply.toBuilder()
                        .clearMaps()
                        .addAllMaps(maps.stream().map(map -> with(map, inline)).toList())
                        .build());
    }

    /** Inlines packed bytes for a mirror, which packs them again itself. */
    CompletableFuture<ReadFileReply> file(ReadFileReply reply) {
        List<Extent> stored =
                reply.getExtentsList().stream().map(ExtentRecord::getExtent).toList();
        return complete(reply, stored, reply.getChunksList(), Integer.MAX_VALUE, inline -> {
            ReadFileReply.Builder completed = reply.toBuilder();
            completed.getExtentsBuilderList().forEach(piece -> piece.setExtent(inline.apply(piece.getExtent())));
            return completed.build();
        });
    }

    private static List<ChunkInfo> named(List<ChunkInfo> chunks, List<Extent> extents) {
        Set<Long> ids = extents.stream()
                .filter(Extent::hasChunk)
                .map(extent -> extent.getChunk().getChunkId())
                .collect(Collectors.toSet());
        return chunks.stream().filter(chunk -> ids.contains(chunk.getId())).toList();
    }

    private <R> CompletableFuture<R> complete(
            R reply,
            List<Extent> extents,
            List<ChunkInfo> chunks,
            int requestsMax,
            Function<UnaryOperator<Extent>, R> rebuild) {
        if (extents.isEmpty() || chunks.stream().noneMatch(ChunkInfo::getPack)) {
            return CompletableFuture.completedFuture(reply);
        }
        try {
            return CompletableFuture.supplyAsync(
                    () -> rebuild.apply(packs.read(extents, chunks, requestsMax)), threads);
        } catch (RejectedExecutionException busy) {
            return CompletableFuture.failedFuture(new FsException(Errno.EAGAIN, "too many reads of packs are waiting"));
        }
    }
}
