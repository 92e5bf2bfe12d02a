package io.dbfs.client.model;

import io.dbfs.common.access.ExportedTree;
import java.time.Duration;
import java.util.List;

/**
 * A mount's session at the supernode.
 *
 * @param session never 0, never reused
 * @param duration session timeout without a renewal
 * @param supernodes "host:port" of each supernode process now; empty if unknown
 * @param tree the part of the tree that the mount may access
 * @param systemId empty if the system has no id yet
 */
public record SessionLease(
        long session,
        Duration duration,
        List<String> supernodes,
        ExportedTree tree,
        String systemId,
        QuotaKinds quotas) {
    public SessionLease {
        supernodes = List.copyOf(supernodes);
        if (session == 0) {
            throw new IllegalArgumentException("session: 0 (expected: not 0)");
        }
    }
}
