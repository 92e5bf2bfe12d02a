package io.dbfs.supernode.snapshot;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.CheckHistoryReply;
import io.dbfs.proto.CheckHistoryRequest;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.ClusterHistoryGrpc.ClusterHistoryStub;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.ReplyFuture;
import io.dbfs.rpc.TransportFailures;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.ServedHomes;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Calls the leaders of the clusters that serve files. Thread-safe. */
final class ClusterHistories {
    private static final long DEADLINE_SECONDS = 3;

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final Channels channels;

    ClusterHistories(SupernodeState state, ClusterRegistry registry, Channels channels) {
        this.state = state;
        this.registry = registry;
        this.channels = channels;
    }

    /** Returns the clusters that take part in a snapshot. A mirror does so only while it serves. */
    List<RegisteredCluster> serving() {
        return state.readHere(names -> {
            ServedHomes homes = ServedHomes.of(names.clusters(), names.clusterPairs());
            return names.clusters().stream()
                    .filter(cluster ->
                            homes.servedBy(new ClusterId(cluster.getId())).isPresent())
                    .toList();
        });
    }

    /** Returns the IDs of the home clusters whose files these clusters serve. */
    List<Integer> homes(List<RegisteredCluster> serving) {
        ServedHomes homes = state.readHere(names -> ServedHomes.of(names.clusters(), names.clusterPairs()));
        return serving.stream()
                .flatMap(cluster -> homes.servedBy(new ClusterId(cluster.getId())).stream())
                .map(ClusterId::value)
                .toList();
    }

    /** Completes with the highest epoch that the cluster has had, if it is available. */
    CompletableFuture<Long> check(RegisteredCluster cluster) {
        return this.<CheckHistoryReply>call(
                        cluster, (stub, reply) -> stub.checkHistory(CheckHistoryRequest.getDefaultInstance(), reply))
                .thenApply(CheckHistoryReply::getLastEpoch);
    }

    CompletableFuture<HistoryOutcome> change(RegisteredCluster cluster, HistoryCommand command) {
        return call(cluster, (stub, reply) -> stub.changeHistory(command, reply));
    }

    /** Every failure becomes an EAGAIN that names the cluster. */
    private <A> CompletableFuture<A> call(
            RegisteredCluster cluster, BiConsumer<ClusterHistoryStub, ReplyFuture<A>> method) {
        String leader = registry.leader(new ClusterId(cluster.getId()));
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(failure(cluster, "it has no leader"));
        }
        ReplyFuture<A> reply = new ReplyFuture<>();
        method.accept(
                ClusterHistoryGrpc.newStub(channels.control(leader))
                        .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS),
                reply);
        return reply.handle((answer, unreachable) -> {
            if (unreachable != null) {
                throw failure(cluster, leader + ": " + TransportFailures.reason(Status.fromThrowable(unreachable)));
            }
            Refusal refusal = Refusals.in(answer);
            if (Refusals.refused(refusal)) {
                throw failure(cluster, refusal.getNotLeader() ? "it has no leader" : refusal.getMessage());
            }
            return answer;
        });
    }

    private static FsException failure(RegisteredCluster cluster, String reason) {
        return new FsException(Errno.EAGAIN, "cluster " + cluster.getName() + " is unavailable (" + reason + ")");
    }
}
