package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RaftSnapshotPolicyTest {
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final RaftSnapshotPolicy POLICY = RaftSnapshotPolicy.DEFAULT;

    @Test
    void aSnapshotIsDueByTimeOrBySize() {
        assertFalse(POLICY.isDue(Duration.ofSeconds(59), 255 * MIB, Long.MAX_VALUE));
        assertTrue(POLICY.isDue(Duration.ofSeconds(60), 0, Long.MAX_VALUE));
        assertTrue(POLICY.isDue(Duration.ZERO, 256 * MIB, Long.MAX_VALUE));
    }

    @Test
    void theLogOfAFullDiskIsDiscardedBeforeItExhaustsTheReserve() {
        assertFalse(POLICY.isDue(Duration.ZERO, 7 * MIB, ReplicaSpace.RESERVE_BYTES_MIN));
        assertTrue(POLICY.isDue(Duration.ZERO, 8 * MIB, ReplicaSpace.RESERVE_BYTES_MIN));
        assertFalse(POLICY.isDue(Duration.ZERO, 0, 0));
    }

    @Test
    void theRetainedLogMayGrowWithTheSnapshot() {
        assertTrue(POLICY.mayRetain(GIB - 1, 1, MIB, 100 * GIB));
        assertFalse(POLICY.mayRetain(GIB, 1, MIB, 100 * GIB));
        assertTrue(POLICY.mayRetain(19 * GIB, 1, 10 * GIB, 100 * GIB));
        assertFalse(POLICY.mayRetain(20 * GIB, 1, 10 * GIB, 100 * GIB));
    }

    @Test
    void theRetainedLogFillsNeitherDiskNorHeap() {
        assertTrue(POLICY.mayRetain(500 * MIB, 1, 10 * GIB, GIB));
        assertFalse(POLICY.mayRetain(800 * MIB, 1, 10 * GIB, GIB));
        assertFalse(POLICY.mayRetain(MIB, 1, 10 * GIB, 200 * MIB));
        assertFalse(POLICY.mayRetain(500 * MIB, RaftSnapshotPolicy.RETAINED_ENTRIES_MAX, 10 * GIB, 100 * GIB));
    }
}
