package io.dbfs.supernode.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.EncryptionChange;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.GetNodeKeysReply;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.ReportDirectoryRequest;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the replicated keys of encryption at rest. Thread-safe. */
public final class KeyRing {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** Ticks between scans of the keys while no node is retiring. */
    private static final int IDLE_TICKS = 60;

    private final AtomicInteger ticksUntilScan = new AtomicInteger();
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final NodeKeys keys;

    private record Stored(EncryptionRecord system, Optional<NodeKeysRecord> node) {}

    public KeyRing(SupernodeState state, ClusterRegistry registry, NodeKeys keys) {
        this.state = state;
        this.registry = registry;
        this.keys = keys;
    }

    private CompletableFuture<Stored> read(String member) {
        return state.read(names ->
                new Stored(names.security().encryption(), names.security().nodeKeys(member)));
    }

    CompletableFuture<EncryptionRecord> system() {
        return state.read(names -> names.security().encryption());
    }

    CompletableFuture<Void> enable(ByteString recoveryKey) {
        return system().thenCompose(system -> {
            if (system.getRecoveryKey().isEmpty()) {
                return put(withRecoveryKey(system, recoveryKey).setGeneration(1));
            }
            if (!system.getRecoveryKey().equals(recoveryKey)) {
                throw new FsException(Errno.EEXIST, "encryption is already enabled, with another recovery key");
            }
            return DONE;
        });
    }

    CompletableFuture<Void> rotate(ByteString recoveryKey) {
        return system().thenCompose(system -> put(
                (recoveryKey.isEmpty() ? enabled(system).toBuilder() : withRecoveryKey(enabled(system), recoveryKey))
                        .setGeneration(system.getGeneration() + 1)));
    }

    CompletableFuture<Void> convert(String member) {
        return system().thenCompose(system -> put(enabled(system).toBuilder().setConverting(member)));
    }

    /** Ends the turn of a member to convert its directory, if it is still its turn. */
    CompletableFuture<Void> endTurn(EncryptionRecord system, String member) {
        return system.getConverting().equals(member) ? put(system.toBuilder().clearConverting()) : DONE;
    }

    private static EncryptionRecord enabled(EncryptionRecord system) {
        if (system.getRecoveryKey().isEmpty()) {
            throw new FsException(Errno.EINVAL, "the system is not encrypted; run: dbfs encryption enable");
        }
        return system;
    }

    private EncryptionRecord.Builder withRecoveryKey(EncryptionRecord system, ByteString recoveryKey) {
        if (!RecoveryKey.isPublicKey(recoveryKey)) {
            throw new FsException(Errno.EINVAL, "recovery_key: not valid (expected: an X25519 public key)");
        }
        return system.toBuilder()
                .setRecoveryKey(recoveryKey)
                .setSealedGroupKey(RecoveryKey.seal(recoveryKey, keys.groupKey().get(), NodeKeys.GROUP_KEY));
    }

    CompletableFuture<GetNodeKeysReply> get(String member, String owner, boolean create) {
        return read(member).thenCompose(stored -> {
            if (stored.node().isEmpty() && !create) {
                throw new FsException(Errno.ENOENT, "the supernode has no key for " + member);
            }
            if (stored.system().getRecoveryKey().isEmpty()) {
                throw new FsException(Errno.EAGAIN, "the supernode has not enabled encryption yet");
            }
            NodeKeysRecord record = stored.node()
                    .map(existing -> owned(existing, owner))
                    .orElseGet(() -> keys.create(member, owner, stored.system().getGeneration()));
            // A new node with the name of one that is being removed must not lose its key.
            NodeKeysRecord next = record.toBuilder()
                    .setRetiring(record.getRetiring() && !create)
                    .build();
            return replace(stored.node(), next)
                    .thenApply(done -> GetNodeKeysReply.newBuilder()
                            .addAllKeys(keys.open(next).stream()
                                    .map(ByteString::copyFrom)
                                    .toList())
                            .addAllRecovery(next.getRecoveryList())
                            .build());
        });
    }

    /** Applies the report of an encrypted node, and returns the key that it should change to, or no bytes. */
    CompletableFuture<ByteString> follow(ReportDirectoryRequest report, String owner) {
        String member = report.getDirectory().getMember();
        return read(member).thenCompose(stored -> {
            if (mayBeNewer(stored, report)) {
                return CompletableFuture.completedFuture(ByteString.EMPTY);
            }
            // A running member has no key if the supernode was restored from an older backup. A node that was removed
            // gets none.
            if (stored.node().isEmpty()
                    && (stored.system().getRecoveryKey().isEmpty()
                            || !isListed(member).orElse(false))) {
                return CompletableFuture.completedFuture(ByteString.EMPTY);
            }
            NodeKeysRecord next = keys.after(
                    stored.node()
                            .map(existing -> owned(existing, owner))
                            .orElseGet(() ->
                                    keys.create(member, owner, stored.system().getGeneration())),
                    report,
                    stored.system());
            byte[] newest = keys.open(next).get(0);
            return replace(stored.node(), next)
                    .thenApply(done -> EncryptionMembers.keyId(newest).equals(report.getKeyId())
                            ? ByteString.EMPTY
                            : ByteString.copyFrom(newest));
        });
    }

    /** Returns whether a node must keep its key, because a newer state of the supernode may return that has no other. */
    private boolean mayBeNewer(Stored stored, ReportDirectoryRequest report) {
        boolean known = stored.node().stream()
                .flatMap(record -> keys.open(record).stream())
                .anyMatch(key -> EncryptionMembers.keyId(key).equals(report.getKeyId()));
        // A rollback is detected with the first report of a cluster's leader.
        return (!known && isListed(report.getDirectory().getMember()).isEmpty())
                || state.rollback().getSuspected();
    }

    CompletableFuture<Void> retire(String member, PeerIdentity caller, boolean undo) {
        return read(member)
                .thenCompose(stored -> stored.node()
                        .map(record -> caller.role().administers() ? record : owned(record, caller.name()))
                        .map(record -> replace(
                                stored.node(),
                                record.toBuilder().setRetiring(!undo).build()))
                        .orElse(DONE))
                .whenComplete((done, failure) -> ticksUntilScan.set(0));
    }

    private static NodeKeysRecord owned(NodeKeysRecord record, String caller) {
        if (!record.getOwner().equals(caller)) {
            throw new FsException(
                    Errno.EACCES,
                    "the key of " + record.getMember() + " belongs to host " + record.getOwner() + ", not to "
                            + caller);
        }
        return record;
    }

    /**
     * Destroys the keys of removed nodes. That needs both an administrator's request and the cluster's confirmation, because a removal can
     * be cancelled, and a cluster that was restored from a backup lacks nodes that were never removed.
     */
    public void tick() {
        if (!state.leads()) {
            ticksUntilScan.set(0);
            return;
        }
        if (ticksUntilScan.getAndUpdate(ticks -> ticks == 0 ? IDLE_TICKS : ticks - 1) > 0) {
            return;
        }
        for (NodeKeysRecord record : state.readHere(names -> names.security().retiringNodeKeys())) {
            ticksUntilScan.set(0);
            if (!isListed(record.getMember()).orElse(true)) {
                CompletableFuture<Void> _ = change(EncryptionChange.newBuilder().setDeleteNode(record))
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                LOG.info("destroyed the key of {}", record.getMember());
                            } else {
                                LOG.debug("the key of {} will be destroyed later", record.getMember(), failure);
                            }
                        });
            }
        }
    }

    /** Returns whether the leader of its cluster lists a node; empty if the cluster has no leader. */
    private Optional<Boolean> isListed(String member) {
        return state.readHere(NamesReader::clusters).stream()
                .filter(cluster -> member.startsWith(EncryptionMembers.node(cluster.getName(), "")))
                .findFirst()
                .flatMap(cluster -> registry.leaderReport(new ClusterId(cluster.getId()))
                        .filter(report -> report.getMembersCount() > 0)
                        .map(report -> report.getMembersList().stream()
                                .anyMatch(node ->
                                        member.equals(EncryptionMembers.node(cluster.getName(), node.getName())))));
    }

    private CompletableFuture<Void> replace(Optional<NodeKeysRecord> stored, NodeKeysRecord next) {
        return stored.equals(Optional.of(next))
                ? DONE
                : change(EncryptionChange.newBuilder().setPutNode(next));
    }

    private CompletableFuture<Void> put(EncryptionRecord.Builder system) {
        return change(EncryptionChange.newBuilder().setPutSystem(system));
    }

    private CompletableFuture<Void> change(EncryptionChange.Builder command) {
        return state.change(
                NamesCommand.newBuilder().setEncryption(command), FeatureLevel.RELEASE_0_3, "encryption at rest");
    }
}
