package io.dbfs.cluster.leader;

import io.dbfs.cluster.leader.member.NodeWatch;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether the state may grow, and transfers the leadership if only the leader lacks space. Thread-safe. */
final class LeaderSpace {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSpace.class);

    private final NodeWatch nodes;
    private final Supplier<List<Member>> members;
    private final BooleanSupplier hasLocalRoom;
    private final Runnable stepDown;
    private volatile boolean votersFull;

    LeaderSpace(NodeWatch nodes, Supplier<List<Member>> members, BooleanSupplier hasLocalRoom, Runnable stepDown) {
        this.nodes = nodes;
        this.members = members;
        this.hasLocalRoom = hasLocalRoom;
        this.stepDown = stepDown;
    }

    /** Called about once a second while this node leads. */
    void tick() {
        votersFull = nodes.areVotersFull(members.get());
        if (isYielding()) {
            LOG.info("the disk of this node is full, so it is transferring leadership");
            stepDown.run();
        }
    }

    /** Called while this node does not lead. */
    void clear() {
        votersFull = false;
    }

    /** Whether commands that grow the state are accepted. */
    boolean hasRoom() {
        return !votersFull && hasLocalRoom.getAsBoolean();
    }

    /** Whether such commands should wait for the next leader. This requires reports, or full nodes would lead in turn. */
    boolean isYielding() {
        if (hasLocalRoom.getAsBoolean()) {
            return false;
        }
        List<Member> voters = members.get().stream().filter(Member::votes).toList();
        long withRoom = nodes.reports().stream()
                .filter(report -> report.getUsableFreeBytes() > 0)
                .flatMap(report -> nodes.record(report.getNodeId()).stream())
                .filter(node -> voters.contains(new Member(node.getRaftAddress(), true)))
                .count();
        return voters.size() > 2 && 2 * withRoom > voters.size();
    }
}
