package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * The state that the runtime carries from one log entry to the next.
 *
 * @param timeNanos {@link ApplyContext#timeNanos} of the last applied command, or 0 before the first
 * @param elapsedNanos its {@link ApplyContext#elapsedNanos}
 * @param level the group's feature level
 * @param changeBytes the size of all changes since the change log began
 */
public record LogState(long timeNanos, long elapsedNanos, int level, long changeBytes) {
    /** The most that one entry adds to the elapsed time. Less than the shortest retention, that of stored outcomes. */
    public static final Duration ELAPSED_STEP_MAX = Duration.ofMinutes(30);

    private static final byte[] KEY = RuntimeKeys.time();

    /** Reads the record. */
    public static LogState of(StateReader state) {
        Optional<byte[]> value = state.get(KEY);
        if (value.isEmpty()) {
            return new LogState(0, 0, FeatureLevel.FIRST, 0);
        }
        ByteBuffer in = ByteBuffer.wrap(value.get());
        long timeNanos = in.getLong();
        // The first release stores the time alone, and the second has no elapsed time.
        if (!in.hasRemaining()) {
            return new LogState(timeNanos, timeNanos, FeatureLevel.FIRST, 0);
        }
        int level = in.getInt();
        long changeBytes = in.getLong();
        return new LogState(timeNanos, in.hasRemaining() ? in.getLong() : timeNanos, level, changeBytes);
    }

    /** The context of the next entry, whose leader has stamped it with this time. */
    ApplyContext next(long index, long stampNanos) {
        if (level < FeatureLevel.RELEASE_0_3) {
            return new ApplyContext(index, 0, Math.max(stampNanos, timeNanos), level);
        }
        long time = ApplyContext.isClockStep(timeNanos, stampNanos) ? stampNanos : Math.max(stampNanos, timeNanos);
        long step = Math.max(0, Math.min(time - timeNanos, ELAPSED_STEP_MAX.toNanos()));
        return new ApplyContext(index, 0, time, elapsedNanos + step, level);
    }

    void store(Transaction into) {
        ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES + Integer.BYTES).putLong(timeNanos);
        if (level >= FeatureLevel.LOCAL_DECISIONS) {
            out.putInt(level).putLong(changeBytes);
        }
        if (level >= FeatureLevel.RELEASE_0_3) {
            out.putLong(elapsedNanos);
        }
        into.put(KEY, Arrays.copyOf(out.array(), out.position()));
    }
}
