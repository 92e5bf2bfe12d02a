package io.dbfs.supernode;

import io.dbfs.proto.SupernodeStatus;
import io.dbfs.raft.jraft.ReplicaSpace;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the supernode's disk from filling up. When free space falls below the reserve, operations that grow the namespace are
 * refused, so that log and state have space for those that shrink it. Thread-safe.
 */
final class DiskReserve {
    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);

    private final long reserveBytes;
    private final LongSupplier usableBytes;
    private volatile boolean exhausted;
    private volatile boolean votersFull;

    /**
     * @param reserveBytes free space to keep
     * @param usableBytes returns the free space of the data directory's disk
     */
    DiskReserve(long reserveBytes, LongSupplier usableBytes) {
        this.reserveBytes = reserveBytes;
        this.usableBytes = usableBytes;
    }

    /** Checks the free space; called about once a second. */
    void check() {
        long usable = usableBytes.getAsLong();
        boolean now = usable < reserveBytes;
        if (now != exhausted) {
            LOG.warn(
                    "the data directory has {} bytes left (reserve: {}): {}",
                    usable,
                    reserveBytes,
                    now ? "new files are refused with ENOSPC" : "new files are accepted again");
        }
        exhausted = now;
    }

    /** Whether free space is below the reserve. */
    boolean exhausted() {
        return exhausted;
    }

    /** Records the status of all processes, which only the leader knows. */
    void observe(List<SupernodeStatus> processes) {
        List<SupernodeStatus> voters =
                processes.stream().filter(SupernodeStatus::getVotes).toList();
        votersFull = ReplicaSpace.isQuorumAtRisk(
                voters.stream().filter(SupernodeStatus::getDiskFull).count(), voters.size());
    }

    /** Whether operations that grow the namespace are refused, for the sake of this disk or of the quorum. */
    boolean refusesGrowth() {
        return exhausted || votersFull;
    }

    /** Whether less than twice the reserve is left. */
    boolean isLow() {
        return usableBytes.getAsLong() / 2 < reserveBytes;
    }
}
