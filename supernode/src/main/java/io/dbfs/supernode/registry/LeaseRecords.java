package io.dbfs.supernode.registry;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Records the node for which the leader last renewed the lease of each mirror pair. Thread-safe. */
final class LeaseRecords {
    private static final int NOBODY = 0;

    private final LongSupplier nanoTime;
    private final Map<String, Renewal> renewals = new HashMap<>();

    /** {@code node}: of the cluster that serves; {@link #NOBODY} if another supernode led then. */
    private record Renewal(long term, int node, long atNanos) {}

    LeaseRecords(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Called before it is decided whether the lease is renewed. */
    synchronized void renewed(String pair, long term, int node) {
        renewals.put(pair, new Renewal(term, node, nanoTime.getAsLong()));
    }

    /** Returns the minimum time since any supernode leader can have renewed the lease. */
    synchronized long sinceRenewalNanos(String pair, long term) {
        return nanoTime.getAsLong() - last(pair, term).atNanos;
    }

    /** Whether no other node can hold the lease. */
    synchronized boolean isOnlyHolder(String pair, long term, int node) {
        return last(pair, term).node == node;
    }

    /** Another supernode may have renewed it until the term began, which is taken to be now. */
    private Renewal last(String pair, long term) {
        return renewals.compute(
                pair,
                (name, known) ->
                        known == null || known.term != term ? new Renewal(term, NOBODY, nanoTime.getAsLong()) : known);
    }
}
