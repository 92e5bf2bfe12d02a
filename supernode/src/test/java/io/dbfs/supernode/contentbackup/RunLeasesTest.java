package io.dbfs.supernode.contentbackup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.BackupTargets;
import org.junit.jupiter.api.Test;

final class RunLeasesTest {
    private long now;
    private final RunLeases leases = new RunLeases(() -> now);

    @Test
    void anExpiredLeaseReturnsOnlyWithANewLeader() {
        for (int renewal = 0; renewal < 3; renewal++) {
            assertTrue(leases.renew(1, 7));
            now += BackupTargets.LEASE.toNanos();
        }
        now++;
        assertFalse(leases.renew(1, 7));
        assertTrue(leases.hasExpired(1, 7));
        assertFalse(leases.hasExpired(2, 7));
    }
}
