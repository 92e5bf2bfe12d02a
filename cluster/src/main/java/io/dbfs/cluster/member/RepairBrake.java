package io.dbfs.cluster.member;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which unreachable nodes are declared dead, so that their chunks are re-replicated. Usually one node or host
 * fails at a time. If several hosts with a large share of the nodes are unreachable at once, a network or power failure
 * is more likely. Re-replicating everything would needlessly fill the remaining nodes, so the unreachable ones get more
 * time.
 */
final class RepairBrake {
    /** A mass failure affects more than this share of the nodes, on more than one host. */
    private static final double SHARE = 1.0 / 3;

    private RepairBrake() {}

    /** How long a node that is not declared dead has been unreachable. */
    enum Absence {
        /** The node is reachable, or within the timeout of a planned stop. */
        NONE,
        /** The node has been unreachable for a short time. */
        SUSPECT,
        /** The node has been unreachable long enough to be declared dead. */
        DEAD,
        /** The node has been unreachable for longer than the timeout of a planned stop. */
        OVERDUE
    }

    /** A node that is not declared dead. */
    record Monitored(int node, String host, Absence silence) {}

    /**
     * The decision.
     *
     * @param dead nodes to declare dead now
     * @param held nodes that are not declared dead yet because of the mass failure
     */
    record Verdict(Set<Integer> dead, Set<Integer> held) {}

    static Verdict judge(List<Monitored> nodes) {
        List<Monitored> silent =
                nodes.stream().filter(node -> node.silence() != Absence.NONE).toList();
        boolean many = silent.size() > nodes.size() * SHARE
                && silent.stream().map(Monitored::host).distinct().count() > 1;
        Set<Integer> dead = new HashSet<>();
        Set<Integer> held = new HashSet<>();
        for (Monitored node : silent) {
            if (node.silence() == Absence.OVERDUE || (node.silence() == Absence.DEAD && !many)) {
                dead.add(node.node());
            } else if (node.silence() == Absence.DEAD) {
                held.add(node.node());
            }
        }
        return new Verdict(dead, held);
    }
}
