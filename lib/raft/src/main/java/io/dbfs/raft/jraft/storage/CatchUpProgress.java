package io.dbfs.raft.jraft.storage;

import static io.dbfs.common.config.Quantities.describeBytes;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How far a replica has come in copying a Raft snapshot and applying the log that follows it. Thread-safe. */
public final class CatchUpProgress {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpProgress.class);

    private enum Phase {
        NONE,
        COPYING,
        INTERRUPTED,
        APPLYING
    }

    private final String replica;
    private final LongSupplier nanoTime;
    private final LongAdder receivedBytes;

    private Phase phase = Phase.NONE;
    private long phaseNanos;
    private String leader = "";
    private String interruption = "";
    private long initialBytes;
    private long presentBytes;
    private long totalBytes;
    private long snapshotIndex;
    private long entriesBehind;

    /**
     * @param replica its name, for log lines
     * @param receivedBytes counts the downloaded bytes
     */
    public CatchUpProgress(String replica, LongSupplier nanoTime, LongAdder receivedBytes) {
        this.replica = replica;
        this.nanoTime = nanoTime;
        this.receivedBytes = receivedBytes;
    }

    /** @param total 0 if the size is unknown */
    synchronized void begin(String from, long present, long total) {
        enter(Phase.COPYING);
        leader = from;
        initialBytes = present;
        presentBytes = present;
        totalBytes = total;
        LOG.info("replica {} is copying a Raft snapshot from {} and already has {}", replica, leader, amount());
    }

    synchronized void received(int bytes) {
        presentBytes += bytes;
        receivedBytes.add(bytes);
    }

    synchronized void interrupted(String why) {
        if (phase != Phase.INTERRUPTED || !why.equals(interruption)) {
            LOG.warn("replica {} is waiting to resume a Raft snapshot transfer: {}", replica, why);
        }
        enter(Phase.INTERRUPTED);
        interruption = why;
    }

    synchronized void copied(long index) {
        enter(Phase.APPLYING);
        snapshotIndex = index;
        entriesBehind = 0;
    }

    synchronized void end() {
        enter(Phase.NONE);
        presentBytes = 0;
    }

    /** Records the applied index. The transfer ends once that is at most {@code margin} behind the leader's commit index. */
    public synchronized void applied(long index, long leaderCommit, long margin) {
        if (phase == Phase.APPLYING && index >= snapshotIndex) {
            entriesBehind = leaderCommit - index;
            if (entriesBehind <= margin) {
                LOG.info("replica {} has caught up at index {}", replica, index);
                end();
            }
        }
    }

    synchronized boolean isInterrupted() {
        return phase == Phase.INTERRUPTED;
    }

    /** Whether the last attempt failed at least this long ago. */
    public synchronized boolean isInterruptedFor(Duration time) {
        return isInterrupted() && nanoTime.getAsLong() - phaseNanos >= time.toNanos();
    }

    /** One line for the replica's health; empty if no transfer is in progress. */
    public synchronized Optional<String> describe() {
        return switch (phase) {
            case NONE -> Optional.empty();
            case COPYING -> Optional.of("is copying a Raft snapshot from " + leader + ": " + amount() + rate());
            case INTERRUPTED ->
                Optional.of("is waiting to resume a Raft snapshot transfer"
                        + (presentBytes > 0 ? " at " + amount() : "") + ": " + interruption);
            case APPLYING ->
                Optional.of(
                        entriesBehind == 0
                                ? "is loading the Raft snapshot from " + leader
                                : "is applying the Raft log after a snapshot: " + entriesBehind + " entries behind");
        };
    }

    private void enter(Phase next) {
        phase = next;
        phaseNanos = nanoTime.getAsLong();
    }

    private String amount() {
        return totalBytes == 0
                ? describeBytes(presentBytes)
                : describeBytes(presentBytes) + " of " + describeBytes(totalBytes) + ", "
                        + presentBytes * 100 / totalBytes + "%";
    }

    private String rate() {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - phaseNanos);
        return millis < 1000 ? "" : ", " + describeBytes((presentBytes - initialBytes) * 1000 / millis) + "/s";
    }
}
