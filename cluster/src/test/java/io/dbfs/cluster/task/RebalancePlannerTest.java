package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.cluster.member.NodeMonitor;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RebalancePlannerTest {
    @Test
    void theLevelsOfBalancedNodesAreComputedOnceForARoundOfHeartbeats() {
        AtomicLong nanos = new AtomicLong();
        AtomicInteger computed = new AtomicInteger();
        Duration timeout = Duration.ofMinutes(1);
        NodeMonitor nodes = new NodeMonitor(nanos::get, timeout, timeout, timeout);
        RebalancePlanner planner = new RebalancePlanner(nanos::get);

        for (int round = 1; round <= 3; round++) {
            for (int disk = 0; disk < 500; disk++) {
                assertFalse(planner.isDue(() -> {
                    computed.incrementAndGet();
                    return nodes.fillLevels();
                }));
            }
            assertEquals(round, computed.get());
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
    }
}
