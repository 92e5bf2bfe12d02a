package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeRecord;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Reclaims space when a writer finds none: requests chunk audits from all nodes to find garbage, and returns whether deletions
 * are pending, in which case the writer should retry. Thread-safe.
 */
public final class SpaceReclaimer {
    /** Minimum interval between audits for lack of space. */
    private static final long AUDIT_EVERY_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** Duration of an audit: one heartbeat to request it and one to report. */
    private static final long AUDIT_TAKES_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final NodeWork work;
    private final SettlePolicy settling;
    private final LongSupplier nanoClock;
    private boolean audited;
    private long auditedNanos;

    public SpaceReclaimer(
            ContentsGroup group, NodeMonitor nodes, NodeWork work, SettlePolicy settling, LongSupplier nanoClock) {
        this.settling = settling;
        this.group = group;
        this.nodes = nodes;
        this.work = work;
        this.nanoClock = nanoClock;
    }

    /** Starts to reclaim space; returns whether there may be more soon. */
    public boolean reclaim() {
        return audit() || group.readNow(this::isDeletionPending);
    }

    private synchronized boolean audit() {
        long now = nanoClock.getAsLong();
        if (!audited || now - auditedNanos >= AUDIT_EVERY_NANOS) {
            audited = true;
            auditedNanos = now;
            settling.hurry();
            nodes.records().forEach(node -> work.check(node.getNodeId()));
        }
        return now - auditedNanos < AUDIT_TAKES_NANOS;
    }

    private boolean isDeletionPending(ContentsView view) {
        boolean[] found = {view.history().summary().getDeletedEpochs() > 0};
        view.releasing(inode -> {
            found[0] = true;
            return false;
        });
        for (NodeRecord node : nodes.records()) {
            if (!found[0] && nodes.health(node.getNodeId()) == Health.HEALTHY) {
                view.drops(node.getNodeId(), chunk -> {
                    found[0] = true;
                    return false;
                });
            }
        }
        return found[0];
    }
}
