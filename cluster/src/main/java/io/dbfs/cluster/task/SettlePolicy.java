package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.proto.ChunkRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when data has stopped changing, so that it is worth packing or compacting. Data that is about to be overwritten or
 * deleted would be rewritten for nothing. Thread-safe.
 */
public final class SettlePolicy {
    /** How long data must be unchanged. */
    public static final Duration DELAY = BackgroundTimer.SETTLE.duration();

    private static final Duration DELAY_WHEN_FULL = Duration.ofSeconds(15);

    /** A node is nearly full if its chunks take this many times its free space. */
    private static final int FULL_RATIO = 5;

    /** A request also covers changes that are still on their way, or were stamped by a clock that is slightly ahead. */
    private static final Duration REQUEST_MARGIN = Duration.ofSeconds(30);

    private static final Instant NEVER = Instant.ofEpochSecond(Integer.MIN_VALUE);

    private final NodeMonitor nodes;
    private final InstantSource clock;
    private final AtomicLong requests = new AtomicLong();
    private volatile Instant requested = NEVER;

    public SettlePolicy(NodeMonitor nodes, InstantSource clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /** The policy at one moment. */
    public record Verdict(Instant now, Duration delay, Instant requested) {
        /** Whether data that last changed at this time, in nanoseconds since the epoch, has settled. */
        public boolean isSettled(long changedNanos) {
            Instant changed = Instant.EPOCH.plusNanos(changedNanos);
            // The absolute differences keep a wrong clock from postponing the work.
            return Duration.between(changed, now).abs().compareTo(delay) >= 0
                    || Duration.between(changed, requested).abs().compareTo(REQUEST_MARGIN) <= 0
                    || (changed.isBefore(requested) && !requested.isAfter(now));
        }

        /** Whether a wasteful chunk is to be rewritten now. */
        public boolean isDue(ChunkRecord chunk) {
            return isUrgent(chunk) || isSettled(chunk.getShrunkNanos());
        }
    }

    static boolean isUrgent(ChunkRecord chunk) {
        return ContentsLimits.sparse(Integer.toUnsignedLong(chunk.getLength()), chunk.getLiveBytes());
    }

    /** Treats everything that has been written so far as settled. */
    public void hurry() {
        requested = clock.instant();
        requests.incrementAndGet();
    }

    /** The number of calls of {@link #hurry}. */
    public long requests() {
        return requests.get();
    }

    /** Returns the policy as of now. The delay is shorter while a node is nearly full. */
    public Verdict now() {
        boolean isFull = nodes.reports().stream()
                .anyMatch(report -> report.getUsableFreeBytes() < report.getChunkBytes() / FULL_RATIO);
        return new Verdict(clock.instant(), isFull ? DELAY_WHEN_FULL : DELAY, requested);
    }
}
