package io.dbfs.cluster.member;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.ClusterDuty;
import org.junit.jupiter.api.Test;

class ServingLeaseTest {
    private static final ClusterDuty SERVES =
            ClusterDuty.newBuilder().setEpoch(3).setServes(true).build();
    private static final ClusterDuty GRANTED =
            SERVES.toBuilder().setLeaseMillis(10_000).build();
    private static final long SECOND = 1_000_000_000;

    private long nanos;
    private long suspendedNanos;
    private ClusterDuty recorded = SERVES;
    private final ServingLease lease = new ServingLease(() -> nanos, () -> nanos + suspendedNanos, () -> recorded);

    @Test
    void aClusterThatIsCutOffStops() {
        assertFalse(lease.isValid());
        lease.renew(GRANTED, 0);
        nanos = 9 * SECOND;
        assertTrue(lease.isValid());
        nanos = 10 * SECOND;
        assertFalse(lease.isValid());
    }

    @Test
    void aSuspendOfTheHostEndsTheLease() {
        lease.renew(GRANTED, 0);
        nanos = SECOND;
        suspendedNanos = 60 * SECOND;
        assertFalse(lease.isValid());
        lease.renew(GRANTED, nanos);
        assertTrue(lease.isValid());
    }

    @Test
    void aNewLeaderNeedsALeaseOfItsOwn() {
        lease.renew(GRANTED, 0);
        lease.reset();
        assertFalse(lease.isValid());
    }

    @Test
    void aLeaseOfAnEarlierEpochDoesNotCount() {
        recorded = SERVES.toBuilder().setEpoch(4).build();
        lease.renew(GRANTED, 0);
        assertFalse(lease.isValid());
    }

    @Test
    void aLeaseOfNoLengthEndsTheOneBefore() {
        lease.renew(GRANTED, 0);
        nanos = SECOND;
        lease.renew(SERVES, SECOND);
        assertFalse(lease.isValid());
    }

    @Test
    void aClusterWithoutAMirrorNeedsNone() {
        recorded = ClusterDuty.getDefaultInstance();
        assertTrue(lease.isValid());
    }
}
