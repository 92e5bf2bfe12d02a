package io.dbfs.cluster.task;

import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The nodes to which a node that asks for work leaves some of it: none if it is idle itself. A busy node does only what no idle node can
 * do, so that the work ends on a cluster that is never idle. For one request.
 */
final class IdleNodes {
    /** A busy node that has left so many tasks to others does not look for more: it would search the whole queue every second. */
    private static final int LEFT_MAX = 64;

    private final Set<Integer> others;
    private int left;

    /** {@code idle}: the nodes whose hosts have capacity to spare. */
    IdleNodes(Set<Integer> idle, int node) {
        others = idle.contains(node) ? Set.of() : Set.copyOf(idle);
    }

    /**
     * Whether the node leaves a task to another one.
     *
     * @param suits whether an idle node can do the task
     */
    boolean take(IntPredicate suits) {
        boolean taken = others.stream().anyMatch(suits::test);
        left += taken ? 1 : 0;
        return taken;
    }

    boolean haveEnough() {
        return left >= LEFT_MAX;
    }
}
