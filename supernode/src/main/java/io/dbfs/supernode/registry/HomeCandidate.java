package io.dbfs.supernode.registry;

import io.dbfs.common.ClusterId;

/**
 * A candidate for a new file's home cluster.
 *
 * @param freeBytes free bytes after replication
 * @param load mean load of its nodes, 0 to 1
 */
record HomeCandidate(ClusterId cluster, long freeBytes, double load) {
    /** Minimum idle share: a fully loaded cluster still gets some new files, because its load may drop. */
    private static final double IDLE_SHARE_MIN = 0.05;

    HomeCandidate {
        if (freeBytes < 0) {
            throw new IllegalArgumentException("free bytes: " + freeBytes + " (expected: >= 0)");
        }
        if (!(load >= 0 && load <= 1)) {
            throw new IllegalArgumentException("load: " + load + " (expected: 0 to 1)");
        }
    }

    /** Returns a candidate that is only chosen if there is no better one. */
    static HomeCandidate full(ClusterId cluster) {
        return new HomeCandidate(cluster, 0, 1);
    }

    double weight() {
        return freeBytes * Math.max(IDLE_SHARE_MIN, 1 - load);
    }
}
