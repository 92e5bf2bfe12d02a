package io.dbfs.cluster.member;

import java.util.HashSet;
import java.util.Set;

/**
 * Dead nodes that returned and have completed a chunk audit. Only then do their replicas count again: a node that returns with an
 * empty disk must not cause others to drop chunks as surplus. Thread-safe.
 */
public final class ReturnedNodes {
    private final Set<Integer> checked = new HashSet<>();

    public synchronized void add(int node) {
        checked.add(node);
    }

    public synchronized boolean contains(int node) {
        return checked.contains(node);
    }

    synchronized void remove(int node) {
        checked.remove(node);
    }

    synchronized void clear() {
        checked.clear();
    }
}
