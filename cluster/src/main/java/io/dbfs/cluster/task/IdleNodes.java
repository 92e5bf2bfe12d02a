package io.dbfs.cluster.task;

import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The idle nodes to which a busy node leaves work, for one request. A busy node only takes tasks that no idle node can
 * do, so work still finishes on a cluster that is never idle. An idle node leaves no work to others.
 */
final class IdleNodes {
    /**
     * A busy node stops searching after leaving this many tasks to others. Otherwise it would scan the whole queue
     * every second.
     */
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
