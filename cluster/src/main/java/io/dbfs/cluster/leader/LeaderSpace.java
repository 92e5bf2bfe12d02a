package io.dbfs.cluster.leader;

import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.NodeRecord;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether the state may grow, and transfers the leadership if only the leader lacks space. Thread-safe. */
final class LeaderSpace {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSpace.class);

    private final NodeMonitor nodes;
    private final Supplier<List<Member>> members;
    private final BooleanSupplier hasLocalRoom;
    private final Consumer<String> stepDown;
    private volatile boolean votersFull;

    /** Whether {@link #nodes} describes the current term. */
    private volatile boolean isMonitoring;
    /** Only used by {@link #tick}. A transfer can fail, so each attempt chooses another voter. */
    private int attempts;

    /** {@code stepDown} gets the Raft address of the successor. */
    LeaderSpace(
            NodeMonitor nodes,
            Supplier<List<Member>> members,
            BooleanSupplier hasLocalRoom,
            Consumer<String> stepDown) {
        this.nodes = nodes;
        this.members = members;
        this.hasLocalRoom = hasLocalRoom;
        this.stepDown = stepDown;
    }

    /** Called about once a second while this node leads. */
    void tick() {
        votersFull = nodes.areVotersFull(members.get());
        isMonitoring = true;
        List<String> successors = successors();
        if (!successors.isEmpty()) {
            LOG.info("the disk of this node is full, so it is transferring leadership");
            stepDown.accept(successors.get(Math.floorMod(attempts++, successors.size())));
        }
    }

    /** Called while this node does not lead. */
    void clear() {
        votersFull = false;
        isMonitoring = false;
    }

    /** Whether commands that grow the state are accepted. */
    boolean hasRoom() {
        return !votersFull && hasLocalRoom.getAsBoolean();
    }

    /** Whether such commands should wait, because there will be a leader with space, or because that is not known yet. */
    boolean isYielding() {
        if (hasLocalRoom.getAsBoolean()) {
            return false;
        }
        return !quorumAmong(
                        isMonitoring
                                ? Stream.concat(nodes.unreported().stream(), withRoom())
                                        .map(NodeRecord::getRaftAddress)
                                : members.get().stream().map(Member::raftAddress))
                .isEmpty();
    }

    /** Returns none unless a quorum has reported space, or full nodes would lead in turn. */
    private List<String> successors() {
        return hasLocalRoom.getAsBoolean() ? List.of() : quorumAmong(withRoom().map(NodeRecord::getRaftAddress));
    }

    private Stream<NodeRecord> withRoom() {
        return nodes.reports().stream()
                .filter(report -> report.getUsableFreeBytes() > 0)
                .flatMap(report -> nodes.record(report.getNodeId()).stream());
    }

    /** Returns the voters among these Raft addresses, or none if they are too few to continue without this node. */
    private List<String> quorumAmong(Stream<String> addresses) {
        List<Member> voters = members.get().stream().filter(Member::votes).toList();
        List<String> found = addresses
                .distinct()
                .filter(address -> voters.contains(Member.voter(address)))
                .toList();
        return voters.size() > 2 && 2 * found.size() > voters.size() ? found : List.of();
    }
}
