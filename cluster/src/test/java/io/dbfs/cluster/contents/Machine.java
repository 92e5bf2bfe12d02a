package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.common.Errno;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.FormCluster;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.JoinNode;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.SetNodeState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The contents machine on an in-memory store, with nodes n1 to n4 and two replicas required. */
public final class Machine {
    final MemoryKvStore store = new MemoryKvStore();
    final List<byte[]> log = new ArrayList<>();
    private final ContentsMachine machine = new ContentsMachine();
    private long clockSeconds;
    final LocalGroup group = new LocalGroup(
            machine,
            store,
            () -> Instant.ofEpochSecond(this.clockSeconds, store.appliedIndex() + 1),
            FeatureLevel.FIRST);

    public Machine() {
        this(2);
    }

    /** Returns a machine at the given feature level. */
    static Machine atLevel(int level) {
        Machine raised = new Machine();
        raised.raise(level);
        return raised;
    }

    public void raise(int level) {
        group.raiseFeatureLevel(level).join();
    }

    /** Sets the time of the following commands. */
    public void setClock(Instant now) {
        clockSeconds = now.getEpochSecond();
    }

    public HistoryOutcome changeHistory(HistoryCommand.Builder command) {
        return group.changeHistory(command.build()).join();
    }

    /** With another number of replicas. */
    public Machine(int replicas) {
        run(ContentsCommand.newBuilder()
                .setFormCluster(FormCluster.newBuilder()
                        .setClusterUuid("test")
                        .setReplicas(replicas)
                        .setMinReplicas(2))
                .build());
        for (int node = 1; node <= 4; node++) {
            join("node-" + node, 0);
        }
    }

    InternalOutcome join(String name, int nodeId) {
        JoinRequest request = JoinRequest.newBuilder()
                .setName(name)
                .setAddress(name + ":1")
                .setRaftAddress(name + ":2")
                .setNodeId(nodeId)
                .build();
        return run(ContentsCommand.newBuilder()
                .setJoinNode(JoinNode.newBuilder().setRequest(request))
                .build());
    }

    InternalOutcome setState(int node, NodeState state) {
        return run(ContentsCommand.newBuilder()
                .setSetNodeState(SetNodeState.newBuilder().setNodeId(node).setState(state))
                .build());
    }

    public ContentsOutcome commit(CommitOperation.Builder commit) {
        return run(ContentsOperation.newBuilder().setCommit(commit).build());
    }

    public ContentsOutcome run(ContentsOperation operation) {
        return (ContentsOutcome) apply(
                ContentsCommand.newBuilder().setOperation(operation).build().toByteArray());
    }

    public InternalOutcome run(ContentsCommand command) {
        return (InternalOutcome) apply(command.toByteArray());
    }

    /** Applies a command in its log form; the outcome is a message. */
    public Object apply(byte[] command) {
        log.add(command);
        return group.propose(Proposal.idempotent(machine.decode(ByteBuffer.wrap(command))))
                .join();
    }

    public ContentsGroup contentsGroup() {
        return new ContentsGroup(group);
    }

    public ContentsView view() {
        return new ContentsView(store.view(KvStore.NEWEST));
    }

    public static ChunkInfo chunk(long id, int length, Integer... nodes) {
        return ChunkInfo.newBuilder()
                .setId(id)
                .setLength(length)
                .addAllReplicas(List.of(nodes))
                .build();
    }

    public static Optional<Errno> errno(Refusal refusal) {
        return Errno.ofCode(refusal.getErrno());
    }

    /** Returns the size of all keys and values. */
    public long storedBytes() {
        long[] bytes = {0};
        try (StateView view = store.view(KvStore.NEWEST)) {
            view.scan(new byte[0], new byte[0], (key, value) -> {
                bytes[0] += key.length + value.length;
                return true;
            });
        }
        return bytes[0];
    }
}
