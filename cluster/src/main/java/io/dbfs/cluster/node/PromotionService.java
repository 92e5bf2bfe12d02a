package io.dbfs.cluster.node;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.DescribeSurvivorRequest;
import io.dbfs.proto.NodePromotionGrpc;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.PromoteNodeReply;
import io.dbfs.proto.PromoteNodeRequest;
import io.dbfs.proto.Survivor;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.raft.Replies;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.ReplyFuture;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes this node the only voter of a cluster that has permanently lost quorum. Other survivors then rejoin it. No method blocks. */
final class PromotionService extends NodePromotionGrpc.NodePromotionImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(PromotionService.class);
    private static final long PROBE_SECONDS = 5;
    private static final long ELECTION_SECONDS = 30;

    private final NodeDescription self;
    private final ContentsGroup contents;
    private final ReplicatedGroup group;
    private final Channels channels;
    private final FurtherDisks disks;
    private final ClusterContact contact;
    private final Replies replies =
            new Replies(leader -> "", (operation, cause) -> operation + " failed; see the log of the node");

    /** Returns the service of a process without a replica, whose disks must survive a promotion too. */
    static ServerServiceDefinition withoutReplica(NodeDescription self, FurtherDisks disks) {
        return new NodePromotionGrpc.NodePromotionImplBase() {
            @Override
            public void describeSurvivor(DescribeSurvivorRequest request, StreamObserver<Survivor> client) {
                client.onNext(names(self, disks).clearName().build());
                client.onCompleted();
            }
        }.bindService();
    }

    private static Survivor.Builder names(NodeDescription self, FurtherDisks disks) {
        return Survivor.newBuilder()
                .setName(self.name())
                .addAllDisks(disks.configured().stream().map(DiskConfig::name).toList());
    }

    PromotionService(
            NodeDescription self,
            FurtherDisks disks,
            ClusterContact contact,
            ReplicatedGroup group,
            Channels channels) {
        this.contact = contact;
        this.disks = disks;
        this.self = self;
        this.contents = new ContentsGroup(group);
        this.group = group;
        this.channels = channels;
    }

    @Override
    public void describeSurvivor(DescribeSurvivorRequest request, StreamObserver<Survivor> client) {
        replies.send(
                "description of the replica",
                CompletableFuture.completedFuture(describe()),
                Survivor.getDefaultInstance(),
                client);
    }

    @Override
    public void promoteNode(PromoteNodeRequest request, StreamObserver<PromoteNodeReply> client) {
        replies.send(
                "promotion",
                CompletableFuture.completedFuture(request).thenCompose(this::promote),
                PromoteNodeReply.getDefaultInstance(),
                client);
    }

    private Survivor describe() {
        Survivor.Builder survivor = names(self, disks)
                .setRaftAddress(self.address().raft())
                .setHasLeader(!group.leadership().leaderRaftAddress().isEmpty());
        if (group.health().state() == ReplicaHealth.State.RUNNING && !contact.isOutdated()) {
            ReplicatedGroup.LogEnd end = group.logEnd();
            survivor.setLastTerm(end.term()).setLastIndex(end.index());
        }
        return survivor.build();
    }

    private CompletableFuture<PromoteNodeReply> promote(PromoteNodeRequest request) {
        request.getAddressesList().forEach(HostPort::require);
        // An earlier attempt may have been interrupted after the election.
        boolean alone = contents.leads()
                && group.members().stream().filter(Member::votes).count() == 1;
        Set<String> addresses = new HashSet<>(request.getAddressesList());
        contents.readNow(ContentsView::nodes).forEach(node -> addresses.add(node.getAddress()));
        return probe(addresses)
                .thenCompose(survivors -> (alone ? CompletableFuture.<Void>completedFuture(null) : elect(survivors))
                        .thenCompose(elected -> removeAllBut(survivors, alone)));
    }

    private CompletableFuture<Void> elect(List<Survivor> survivors) {
        PromotionPolicy.check(describe(), survivors, group.members());
        CompletableFuture<Void> leads = new CompletableFuture<>();
        group.addListener(now -> {
            if (now.leads()) {
                leads.complete(null);
            }
        });
        return group.becomeOnlyMember().thenCompose(done -> leads.orTimeout(ELECTION_SECONDS, TimeUnit.SECONDS));
    }

    /** A lost node may have applied changes that this one lacks, so it must never rejoin with its metadata. */
    private CompletableFuture<PromoteNodeReply> removeAllBut(List<Survivor> survivors, boolean repeated) {
        Set<String> kept = survivors.stream()
                .flatMap(survivor -> Stream.concat(Stream.of(survivor.getName()), survivor.getDisksList().stream()))
                .collect(Collectors.toSet());
        return contents.read(ContentsView::nodes).thenCompose(nodes -> {
            List<NodeRecord> lost = nodes.stream()
                    .filter(node -> !kept.contains(node.getName()))
                    .toList();
            if (repeated && lost.isEmpty()) {
                return CompletableFuture.completedFuture(PromoteNodeReply.getDefaultInstance());
            }
            return contents.changeTimeline(Timeline.command(TimelineCommand.Kind.PROMOTED))
                    .thenCompose(done -> CompletableFuture.allOf(
                            lost.stream().map(this::remove).toArray(CompletableFuture<?>[]::new)))
                    .thenApply(done -> PromoteNodeReply.newBuilder()
                            .setLastChangeNanos(
                                    contents.readNow(view -> view.timeline().previousTermNanos()))
                            .addAllLost(lost.stream()
                                    .map(NodeRecord::getName)
                                    .sorted()
                                    .toList())
                            .build());
        });
    }

    private CompletableFuture<Void> remove(NodeRecord node) {
        return node.getForced()
                ? CompletableFuture.completedFuture(null)
                : contents.propose(LeaderCommands.forceOut(node.getNodeId()))
                        .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }

    /** Returns this node and those of the others that respond. */
    private CompletableFuture<List<Survivor>> probe(Set<String> addresses) {
        List<CompletableFuture<Optional<Survivor>>> answers = addresses.stream()
                .filter(address -> !address.equals(self.address().api()))
                .map(this::probe)
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> Stream.concat(
                                Stream.of(describe()), answers.stream().flatMap(answer -> answer.join().stream()))
                        .toList());
    }

    private CompletableFuture<Optional<Survivor>> probe(String address) {
        ReplyFuture<Survivor> reply = new ReplyFuture<>();
        NodePromotionGrpc.newStub(channels.control(address))
                .withWaitForReady()
                .withDeadlineAfter(PROBE_SECONDS, TimeUnit.SECONDS)
                .describeSurvivor(DescribeSurvivorRequest.getDefaultInstance(), reply);
        return reply.thenApply(Optional::of).exceptionally(failure -> {
            Status status = Status.fromThrowable(failure);
            if (status.getCode() != Status.Code.UNAVAILABLE && status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                throw new FsException(
                        Errno.EBUSY,
                        "the node at " + address + " is running but cannot describe its metadata (" + status.getCode()
                                + "); upgrade or stop it",
                        failure);
            }
            LOG.info("the node at {} is not responding: {}", address, status.getCode());
            return Optional.empty();
        });
    }
}
