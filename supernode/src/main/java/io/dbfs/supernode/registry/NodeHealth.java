package io.dbfs.supernode.registry;

import io.dbfs.proto.Health;
import java.util.concurrent.TimeUnit;

/** Health of a node by the time since its last report. Nodes report once a second. */
final class NodeHealth {
    static final long SUSPECT_NANOS = TimeUnit.SECONDS.toNanos(3);
    static final long DEAD_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** After this time a node that left its cluster, or whose cluster is gone, is removed from the status. */
    static final long FORGOTTEN_NANOS = TimeUnit.HOURS.toNanos(1);

    private NodeHealth() {}

    static Health ofSilence(long unreachableNanos) {
        if (unreachableNanos >= DEAD_NANOS) {
            return Health.DEAD;
        }
        return unreachableNanos >= SUSPECT_NANOS ? Health.SUSPECT : Health.HEALTHY;
    }
}
