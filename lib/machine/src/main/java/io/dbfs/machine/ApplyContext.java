package io.dbfs.machine;

import java.util.concurrent.TimeUnit;

/**
 * Position and time of a command in the log, the same on every replica.
 *
 * @param index index of the command's log entry, at least 1
 * @param position the command's position in its entry, from 0: a batch has several, fewer than {@link #COMMANDS_MAX}
 * @param timeNanos nanoseconds since the epoch by the clock of the leader that proposed it. It only decreases from feature
 *     level 2 on, and only by a {@link #isClockStep}
 * @param elapsedNanos the clock for retention and expiry. It never decreases, and from feature level 2 on one entry advances it by
 *     half an hour at most, so that a wrong clock expires nothing. It therefore falls behind while a group is idle
 * @param level the group's feature level, see {@link FeatureLevel}
 */
public record ApplyContext(long index, int position, long timeNanos, long elapsedNanos, int level) {
    /** The maximum number of commands in one log entry. */
    public static final int COMMANDS_MAX = 1 << 12;

    /** Differences up to this are normal between the clocks of hosts, and are hidden by keeping the later time. */
    private static final long CLOCK_STEP_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** Creates the context for a group whose clocks have never been corrected. */
    public ApplyContext(long index, int position, long timeNanos, int level) {
        this(index, position, timeNanos, timeNanos, level);
    }

    /** Whether an earlier reading is so far ahead of the current one that a clock must have been corrected in between. */
    public static boolean isClockStep(long earlierNanos, long nowNanos) {
        return earlierNanos - nowNanos > CLOCK_STEP_NANOS;
    }

    /** The context of a command in the same log entry that has a position and a time of its own. */
    public ApplyContext with(int ownPosition, long ownTimeNanos) {
        return level < FeatureLevel.RELEASE_0_3
                ? new ApplyContext(index, ownPosition, ownTimeNanos, level)
                : new ApplyContext(index, ownPosition, ownTimeNanos, elapsedNanos, level);
    }

    /** Whether a stored time stems from a clock that was ahead, and must not delay the times of later changes. */
    public boolean isFromWrongClock(long storedNanos) {
        return level >= FeatureLevel.RELEASE_0_3 && isClockStep(storedNanos, timeNanos);
    }

    /**
     * Returns a number that is unique among the commands of the group, and that increases with each command.
     *
     * <p>Level 0 has no batches and uses the index. The numbers of later levels are higher than all of those.
     */
    public long number() {
        return level == FeatureLevel.FIRST ? index : index * COMMANDS_MAX + position;
    }
}
