package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.ChunkLocations;
import io.dbfs.cluster.task.LossAssessment;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.AssessLossRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Answers clients' reads from a view of the state. */
final class ContentsQueries {
    /** A file with more extents needs a request when it is opened. */
    private static final int SMALL_MAP_EXTENTS = 4;

    private final NodeMonitor nodes;

    ContentsQueries(NodeMonitor nodes) {
        this.nodes = nodes;
    }

    OpenReply open(ContentsView view, OpenRequest request) {
        InodeId inode = InodeId.of(request.getInode());
        return open(view, inode, view.attributes(inode), request.getExtentLimit(), PackedReplies.inlined(request));
    }

    private OpenReply open(
            ContentsView view, InodeId inode, FileAttributes attributes, int extentLimit, Predicate<Extent> inlined) {
        Extents found = extents(view, inode, 0, Long.MAX_VALUE, extentLimit, inlined);
        return OpenReply.newBuilder()
                .setAttributes(attributes)
                .addAllExtents(found.extents)
                .addAllChunks(found.chunks.values())
                .addAllNodes(found.nodes(nodes))
                .setComplete(found.complete)
                .build();
    }

    GetExtentsReply extents(ContentsView view, GetExtentsRequest request) {
        long end = request.getOffset() + request.getLength();
        if (request.getOffset() < 0 || end < request.getOffset()) {
            throw new FsException(Errno.EINVAL, "range: " + request.getOffset() + " + " + request.getLength());
        }
        InodeId inode = InodeId.of(request.getInode());
        Extents found = extents(view, inode, request.getOffset(), end, request.getExtentLimit(), extent -> true);
        FileAttributes attributes = view.attributes(inode);
        return GetExtentsReply.newBuilder()
                .setAttributes(attributes)
                .addAllExtents(found.extents)
                .addAllChunks(found.chunks.values())
                .addAllNodes(found.nodes(nodes))
                .setCompleteTo(found.complete ? end : found.end())
                .setMinReplicas(ReplicaCounts.minimum(view.cluster(), attributes.getStorageClass()))
                .build();
    }

    /** @param members the replicas of the cluster's state */
    AssessLossReply assessLoss(ContentsView view, AssessLossRequest request, List<Member> members) {
        Set<Integer> gone = request.getForGood() ? Set.copyOf(request.getNodesList()) : Set.of();
        return LossAssessment.page(view, request, node -> gone.contains(node) || nodes.health(node) != Health.DEAD)
                .toBuilder()
                .setKeepsMajority(keepsMajority(request.getNodesList(), members))
                .build();
    }

    private boolean keepsMajority(List<Integer> lost, List<Member> members) {
        long voters = members.stream().filter(Member::votes).count();
        long left = nodes.records().stream()
                .filter(node -> members.contains(Member.voter(node.getRaftAddress())))
                .filter(node -> !lost.contains(node.getNodeId()) && nodes.health(node.getNodeId()) != Health.DEAD)
                .count();
        return left > voters / 2;
    }

    StatReply stat(ContentsView view, StatRequest request) {
        if (request.getInodesCount() > ContentsLimits.REPLY_ENTRIES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "inodes: " + request.getInodesCount() + " (expected: at most " + ContentsLimits.REPLY_ENTRIES_MAX
                            + ")");
        }
        StatReply.Builder reply = StatReply.newBuilder();
        int inlineLeft = Math.min(request.getInlineLimit(), ContentsLimits.REPLY_INLINE_BYTES_MAX);
        for (long id : request.getInodesList()) {
            FileAttributes attributes = view.attributes(InodeId.of(id));
            reply.addFiles(attributes);
            if (inlineLeft > 0 && attributes.getExists()) {
                OpenReply map = open(view, InodeId.of(id), attributes, SMALL_MAP_EXTENTS, PackedReplies::isShort);
                int inline = inlineBytes(map);
                if (map.getComplete() && inline <= inlineLeft) {
                    reply.addMaps(map);
                    inlineLeft -= inline;
                }
            }
        }
        return reply.build();
    }

    private static int inlineBytes(OpenReply map) {
        Set<Long> packs = map.getChunksList().stream()
                .filter(ChunkInfo::getPack)
                .map(ChunkInfo::getId)
                .collect(Collectors.toSet());
        return map.getExtentsList().stream()
                .filter(extent -> extent.hasInline()
                        || (PackedReplies.isShort(extent)
                                && packs.contains(extent.getChunk().getChunkId())))
                .mapToInt(Extent::getLength)
                .sum();
    }

    private Extents extents(
            ContentsView view, InodeId inode, long from, long to, int limit, Predicate<Extent> inlined) {
        int most = limit <= 0 ? ContentsLimits.REPLY_ENTRIES_MAX : Math.min(limit, ContentsLimits.REPLY_ENTRIES_MAX);
        Extents found = new Extents(most, inlined);
        view.extents(inode, from, extent -> extent.getOffset() < to && found.add(extent, id -> chunk(view, id)));
        return found;
    }

    /** The chunks that these extents name, each once. */
    List<ChunkInfo> chunks(ContentsView view, List<ExtentRecord> extents) {
        return extents.stream()
                .map(ExtentRecord::getExtent)
                .filter(Extent::hasChunk)
                .map(extent -> extent.getChunk().getChunkId())
                .distinct()
                .map(id -> chunk(view, new ChunkId(id)))
                .toList();
    }

    private ChunkInfo chunk(ContentsView view, ChunkId id) {
        return view.chunk(id)
                .map(record -> ChunkLocations.of(nodes, id, record)
                        .setPack(record.getPack())
                        .build())
                .orElseThrow(() ->
                        new IllegalStateException("an extent names unknown chunk " + Long.toHexString(id.value())));
    }

    private static final class Extents {
        private final int limit;
        private final Predicate<Extent> inlined;
        private final List<Extent> extents = new ArrayList<>();
        private final Map<Long, ChunkInfo> chunks = new LinkedHashMap<>();
        private int inlineBytes;
        private boolean complete = true;

        Extents(int limit, Predicate<Extent> inlined) {
            this.inlined = inlined;
            this.limit = limit;
        }

        /** Adds an extent unless the reply is full; the first always fits. Packed bytes count if they are sent inline. */
        boolean add(Extent extent, Function<ChunkId, ChunkInfo> lookup) {
            long id = extent.getChunk().getChunkId();
            ChunkInfo chunk = extent.hasChunk()
                    ? Objects.requireNonNullElseGet(chunks.get(id), () -> lookup.apply(new ChunkId(id)))
                    : null;
            int bytes = chunk == null || (chunk.getPack() && inlined.test(extent)) ? extent.getLength() : 0;
            if (extents.size() == limit
                    || (!extents.isEmpty() && inlineBytes + bytes > ContentsLimits.REPLY_INLINE_BYTES_MAX)) {
                complete = false;
                return false;
            }
            inlineBytes += bytes;
            extents.add(extent);
            if (chunk != null) {
                chunks.put(id, chunk);
            }
            return true;
        }

        long end() {
            Extent last = extents.get(extents.size() - 1);
            return last.getOffset() + Integer.toUnsignedLong(last.getLength());
        }

        List<NodeAddress> nodes(NodeMonitor monitor) {
            Set<Integer> ids = new TreeSet<>();
            chunks.values().forEach(chunk -> ids.addAll(chunk.getReplicasList()));
            return monitor.addresses(ids);
        }
    }
}
