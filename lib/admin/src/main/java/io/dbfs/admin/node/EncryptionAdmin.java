package io.dbfs.admin.node;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.node.EncryptionView.Member;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ConvertDirectoryRequest;
import io.dbfs.proto.EnableEncryptionRequest;
import io.dbfs.proto.EncryptionGrpc;
import io.dbfs.proto.EncryptionReply;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.Protection;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.RetireNodeKeysRequest;
import io.dbfs.proto.RotateKeysRequest;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Enables encryption at rest and rotates its keys. */
public record EncryptionAdmin(SystemAccess access) {
    /** Servers report every few seconds, and a new leader knows nothing until they have. */
    private static final Duration REPORTS = Duration.ofSeconds(30);

    private static final int FEATURE_LEVEL = 2;

    private static final Duration RECOVERY = Duration.ofMinutes(10);

    /** Returns the state as it is known now. */
    public EncryptionView view() {
        return EncryptionView.of(access.statusFromLeader());
    }

    /**
     * Returns the state once all servers have reported and can be encrypted.
     *
     * @throws CommandFailure if one does not report, or cannot
     */
    public EncryptionView requireConvertible() {
        if (access.statusFromLeader().getProtection() != Protection.PROTECTION_REQUIRED) {
            throw CommandFailure.failed(
                    "encryption at rest requires TLS for all connections; see: dbfs security enable --help");
        }
        if (access.statusFromLeader().getFeatureLevel() < FEATURE_LEVEL) {
            throw CommandFailure.failed("encryption at rest requires a finalized upgrade: dbfs upgrade finalize");
        }
        EncryptionView view = await(state -> state.members().stream().allMatch(Member::hasReported), REPORTS);
        for (Member member : view.members()) {
            if (!member.hasReported()) {
                throw CommandFailure.failed(member.name() + " does not report its data directory; start or remove it");
            }
            if (!member.isEncrypted() && !member.problem().isEmpty()) {
                throw CommandFailure.failed(member.name() + ": " + member.problem());
            }
        }
        return view;
    }

    /** Makes new data directories and backups encrypted. */
    public void enable(ByteString recoveryKey) {
        call(
                EncryptionGrpc.getEnableEncryptionMethod(),
                EnableEncryptionRequest.newBuilder().setRecoveryKey(recoveryKey).build());
    }

    /** Encrypts the remaining directories, each while all other servers are running, and first one that is under way. */
    public void convertAll(BiConsumer<String, String> steps) {
        while (true) {
            Optional<Member> next = requireConvertible().members().stream()
                    .filter(member -> !member.isEncrypted())
                    .min(Comparator.comparing(member -> !member.encryption().equals("converting")));
            if (next.isEmpty()) {
                return;
            }
            convert(next.get(), steps);
        }
    }

    private void convert(Member member, BiConsumer<String, String> steps) {
        String name = member.name();
        if (member.encryption().equals("none")
                && !Polling.await(
                        () -> current(access::status)
                                .filter(EncryptionAdmin::isComplete)
                                .isPresent(),
                        RECOVERY)) {
            throw CommandFailure.failed(
                    name
                            + " is not stopped while a server is down or chunks lack replicas; see `dbfs health`, then run this command again");
        }
        steps.accept("waiting", "for " + name + " to encrypt its data directory");
        NodeAdmin nodes = new NodeAdmin(access);
        Optional<ClusterNode> node =
                nodes.list().stream().filter(one -> one.member().equals(name)).findFirst();
        // The further disks of a process stop with its first node.
        List<ClusterNode> stopping = node.map(
                        one -> one.listed().getRecord().getDisk().getChunksOnly() ? List.of(one) : nodes.ofProcess(one))
                .orElse(List.of());
        ConversionWindow window =
                new ConversionWindow(remaining -> stopping.forEach(one -> nodes.maintain(one, remaining)));
        if (member.encryption().equals("none")) {
            window.open();
            call(
                    EncryptionGrpc.getConvertDirectoryMethod(),
                    ConvertDirectoryRequest.newBuilder().setMember(name).build());
        }
        boolean ended = ConversionWait.await(
                node.map(one -> one.listed().getChunkBytes()).orElse(0L),
                round -> awaitEndOfTurn(name, round),
                window::renew);
        window.close();
        if (!ended) {
            throw CommandFailure.failed(
                    name
                            + " has not finished encrypting its data directory in time; check that it is running, then run this command again");
        }
        Predicate<EncryptionView> isDone =
                view -> view.members().stream().anyMatch(other -> other.name().equals(name) && other.isEncrypted());
        if (!isDone.test(await(isDone, REPORTS))) {
            throw CommandFailure.failed(
                    name + " could not encrypt its data directory; see its log and: dbfs encryption status");
        }
        steps.accept("done", name);
    }

    private boolean awaitEndOfTurn(String name, Duration timeout) {
        boolean ended = Polling.await(
                () -> current(access::statusFromLeader)
                        .filter(status ->
                                !status.getEncryption().getConverting().equals(name))
                        .isPresent(),
                timeout);
        if (!ended && Thread.currentThread().isInterrupted()) {
            throw CommandFailure.failed("interrupted; run this command again to continue");
        }
        return ended;
    }

    private static boolean isComplete(GetStatusReply status) {
        return !Refusals.refused(status.getRefusal())
                && !status.getPartial()
                && status.getSupernodesList().stream()
                        .allMatch(supernode -> supernode.getReplica().getState() == ReplicaState.REPLICA_RUNNING)
                && status.getClustersList().stream()
                        .allMatch(cluster -> !cluster.getLeader().isEmpty()
                                && (cluster.getFigures().getChunksBelowCopies() == 0
                                        || cluster.getNodesList().stream()
                                                        .filter(node ->
                                                                !node.getDisk().getMetadataOnly())
                                                        .count()
                                                < cluster.getReplicas())
                                && cluster.getNodesList().stream()
                                        .allMatch(node -> node.getHealth() == Health.HEALTHY
                                                && !node.getStopped()
                                                && node.getReplica().getState() != ReplicaState.REPLICA_REFILLING
                                                && !Replicas.isIdle(node.getReplica())));
    }

    /**
     * Makes all servers replace their wrapping keys, and returns the state when they have or stop making progress.
     *
     * @param recoveryKey the public half of a new recovery key, or no bytes
     */
    public EncryptionView rotate(ByteString recoveryKey) {
        call(
                EncryptionGrpc.getRotateKeysMethod(),
                RotateKeysRequest.newBuilder().setRecoveryKey(recoveryKey).build());
        return await(view -> view.members().stream().allMatch(Member::rotated), REPORTS);
    }

    /** Marks the keys of a node for destruction after it has left its cluster. Does nothing if the system is not encrypted. */
    void retire(ClusterNode node) {
        sendRetirement(RetireNodeKeysRequest.newBuilder().setMember(node.member()));
    }

    /** Removes the mark that {@link #retire} has set. */
    void cancelRetirement(ClusterNode node) {
        sendRetirement(
                RetireNodeKeysRequest.newBuilder().setMember(node.member()).setUndo(true));
    }

    private void sendRetirement(RetireNodeKeysRequest.Builder request) {
        if (!access.statusFromLeader().getEncryption().getRecoveryKey().isEmpty()) {
            call(EncryptionGrpc.getRetireNodeKeysMethod(), request.build());
        }
    }

    private EncryptionView await(Predicate<EncryptionView> condition, Duration maxWait) {
        boolean _ = Polling.await(
                () -> current(access::statusFromLeader)
                        .map(EncryptionView::of)
                        .filter(condition)
                        .isPresent(),
                maxWait);
        return view();
    }

    /** The supernode is unavailable while its only process or its leader restarts. */
    private static Optional<GetStatusReply> current(Supplier<GetStatusReply> status) {
        try {
            return Optional.of(status.get());
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private <Q> void call(MethodDescriptor<Q, EncryptionReply> method, Q request) {
        var _ = access.encrypted().supernode(method, request);
    }
}
