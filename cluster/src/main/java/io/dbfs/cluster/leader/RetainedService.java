package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.Files;
import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.ChunkLocations;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiscardRetainedReply;
import io.dbfs.proto.DiscardRetainedRequest;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.ListRetainedReply;
import io.dbfs.proto.ListRetainedRequest;
import io.dbfs.proto.ReadRetainedReply;
import io.dbfs.proto.ReadRetainedRequest;
import io.dbfs.proto.RetainedGrpc;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lets an administrator list, read and discard retained files. No method blocks. */
final class RetainedService extends RetainedGrpc.RetainedImplBase {
    private static final int READ_BYTES_MAX = 4 << 20;
    /** Each extent may take a request to a node. */
    private static final int READ_EXTENTS_MAX = 256;

    private final ContentsGroup group;
    private final Replies replies;
    private final NodeMonitor nodes;
    private final PackPorts ports;

    RetainedService(ContentsGroup group, Replies replies, NodeMonitor nodes, PackPorts ports) {
        this.group = group;
        this.replies = replies;
        this.nodes = nodes;
        this.ports = ports;
    }

    @Override
    public void listRetained(ListRetainedRequest request, StreamObserver<ListRetainedReply> observer) {
        replies.send(
                "listRetained",
                group.read(view -> ListRetainedReply.newBuilder()
                        .addAllFiles(view.retained(request.getAfter(), ContentsLimits.REPLY_ENTRIES_MAX))
                        .build()),
                ListRetainedReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void readRetained(ReadRetainedRequest request, StreamObserver<ReadRetainedReply> observer) {
        replies.send(
                "readRetained",
                group.group()
                        .readBarrier()
                        .thenApplyAsync(current -> group.readNow(view -> read(view, request)), ports.readers()),
                ReadRetainedReply.getDefaultInstance(),
                observer);
    }

    private ReadRetainedReply read(ContentsView view, ReadRetainedRequest request) {
        InodeId id = Files.requireInode(request.getId());
        if (!view.isRetained(id)) {
            throw new FsException(Errno.ENOENT, "this version is no longer retained");
        }
        List<ExtentRecord> pieces = new ArrayList<>();
        long[] left = {READ_BYTES_MAX};
        view.versionedExtents(id, request.getOffset(), piece -> {
            long from = Math.max(request.getOffset(), piece.getExtent().getOffset());
            long to = Math.min(ExtentMap.end(piece.getExtent()), from + left[0]);
            pieces.add(ExtentMap.slice(piece, from, to));
            left[0] -= to - from;
            return left[0] > 0 && pieces.size() < READ_EXTENTS_MAX;
        });
        return ReadRetainedReply.newBuilder()
                .addAllExtents(pieces.stream()
                        .map(piece -> inline(view, piece.getExtent()))
                        .toList())
                .build();
    }

    private Extent inline(ContentsView view, Extent extent) {
        if (!extent.hasChunk()) {
            return extent;
        }
        ChunkSlice slice = extent.getChunk();
        List<Integer> replicas = view.chunk(new ChunkId(slice.getChunkId()))
                .map(record -> ChunkLocations.of(nodes, new ChunkId(slice.getChunkId()), record)
                        .getReplicasList())
                .orElse(List.of());
        ChunkInfo chunk = ChunkInfo.newBuilder()
                .setId(slice.getChunkId())
                .addAllReplicas(replicas)
                .build();
        return extent.toBuilder()
                .setInline(
                        ports.io().read(chunk, slice.getChunkOffset(), extent.getLength(), nodes.addresses(replicas)))
                .build();
    }

    @Override
    public void discardRetained(DiscardRetainedRequest request, StreamObserver<DiscardRetainedReply> observer) {
        // Nothing is retained below feature level 3, so the command never reaches a replica of an earlier release.
        CompletableFuture<InternalOutcome> discarded = group.read(
                        view -> view.isRetained(Files.requireInode(request.getId())))
                .thenCompose(exists -> exists
                        ? group.propose(ContentsCommand.newBuilder()
                                .setDiscardRetained(request)
                                .build())
                        : CompletableFuture.completedFuture(InternalOutcome.getDefaultInstance()));
        replies.send(
                "discardRetained",
                discarded.thenApply(outcome -> DiscardRetainedReply.newBuilder()
                        .setRefusal(outcome.getRefusal())
                        .build()),
                DiscardRetainedReply.getDefaultInstance(),
                observer);
    }
}
