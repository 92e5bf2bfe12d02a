package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.SupernodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskReserveTest {
    private static final long RESERVE_BYTES = 100;

    private long usable = RESERVE_BYTES;
    private final DiskReserve reserve = new DiskReserve(RESERVE_BYTES, () -> usable);

    @Test
    void growthIsRefusedIfTheVotersWithSpaceAreNoQuorum() {
        SupernodeStatus free = SupernodeStatus.newBuilder().setVotes(true).build();
        SupernodeStatus full = free.toBuilder().setDiskFull(true).build();
        reserve.observe(List.of(free, full, full));
        assertTrue(reserve.refusesGrowth());
        assertFalse(reserve.exhausted());
        reserve.observe(
                List.of(free, free, full, full.toBuilder().setVotes(false).build()));
        assertFalse(reserve.refusesGrowth());
    }

    @Test
    void isExhaustedOnlyBelowTheReserveAndRecovers() {
        reserve.check();
        assertFalse(reserve.exhausted());
        usable--;
        reserve.check();
        assertTrue(reserve.exhausted());
        usable++;
        reserve.check();
        assertFalse(reserve.exhausted());
    }
}
