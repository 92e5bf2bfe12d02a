package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.ChunkLocations;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Refusals;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.AddShardsReply;
import io.dbfs.proto.AddShardsRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.LocateShardsReply;
import io.dbfs.proto.LocateShardsRequest;
import io.dbfs.proto.SetReplicasReply;
import io.dbfs.proto.Shard;
import io.dbfs.proto.StripesGrpc;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves the calls of erasure coding. No method blocks. */
final class StripesService extends StripesGrpc.StripesImplBase {
    private final ContentsGroup group;
    private final Replies replies;
    private final NodeMonitor nodes;
    private final ClusterLeader leader;
    private final HeldVersion held;

    StripesService(ContentsGroup group, Replies replies, NodeMonitor nodes, ClusterLeader leader, HeldVersion held) {
        this.group = group;
        this.replies = replies;
        this.nodes = nodes;
        this.leader = leader;
        this.held = held;
    }

    @Override
    public void setErasurePolicy(ErasurePolicy request, StreamObserver<SetReplicasReply> observer) {
        replies.send(
                "change of the erasure policy",
                propose(ContentsCommand.newBuilder().setSetErasurePolicy(request))
                        .thenApply(done -> SetReplicasReply.getDefaultInstance()),
                SetReplicasReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void addShards(AddShardsRequest request, StreamObserver<AddShardsReply> observer) {
        replies.send(
                "addShards",
                propose(ContentsCommand.newBuilder().setAddShards(request)).thenApply(done -> {
                    if (!request.getFound()) {
                        request.getLabelsList()
                                .forEach(label -> leader.erasure().written(new ChunkId(label.getChunkId())));
                    }
                    return AddShardsReply.getDefaultInstance();
                }),
                AddShardsReply.getDefaultInstance(),
                observer);
    }

    private CompletableFuture<Void> propose(ContentsCommand.Builder command) {
        if (!leader.ready()) {
            return CompletableFuture.failedFuture(new NotLeaderException(""));
        }
        return group.group().featureLevel() < FeatureLevel.RELEASE_0_4
                ? CompletableFuture.failedFuture(StorageClasses.unsupported())
                : group.propose(command.build()).thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }

    @Override
    public void locateShards(LocateShardsRequest request, StreamObserver<LocateShardsReply> observer) {
        replies.send(
                "locateShards",
                leader.ready()
                        ? group.read(view -> locate(view, request))
                        : CompletableFuture.failedFuture(new NotLeaderException("")),
                LocateShardsReply.getDefaultInstance(),
                observer);
    }

    private LocateShardsReply locate(ContentsView view, LocateShardsRequest request) {
        List<ChunkInfo> chunks = request.getChunkIdsList().stream()
                .map(ChunkId::new)
                .flatMap(chunk -> view
                        .chunk(chunk)
                        .flatMap(record -> ChunkLocations.encoded(nodes, chunk, record))
                        .or(() -> held.encoded(chunk))
                        .stream())
                .toList();
        return LocateShardsReply.newBuilder()
                .addAllChunks(chunks)
                .addAllNodes(nodes.addresses(chunks.stream()
                        .flatMap(chunk -> chunk.getStripe().getShardsList().stream())
                        .map(Shard::getNodeId)
                        .distinct()
                        .toList()))
                .build();
    }
}
