package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;

/** Raises the group's feature level. The result is the level from now on, which is never lower than before. */
public record LevelEntry(long timeNanos, int level) implements LogEntry<Integer> {
    static final byte KIND = 3;

    @Override
    public ByteBuffer encode() {
        return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES)
                .put(KIND)
                .putLong(timeNanos)
                .putInt(level)
                .flip();
    }

    static LevelEntry decode(ByteBuffer in) {
        return new LevelEntry(in.getLong(), in.getInt());
    }

    @Override
    public Integer apply(Transaction changes, CommandProcessor processor) {
        ApplyContext at = changes.at();
        if (level > FeatureLevel.NEWEST) {
            throw new IllegalStateException("feature level " + level + " (expected: at most " + FeatureLevel.NEWEST
                    + "; a newer version raised it)");
        }
        if (level <= at.level()) {
            return at.level();
        }
        Transaction raised = new Transaction(
                changes, new ApplyContext(at.index(), at.position(), at.timeNanos(), at.elapsedNanos(), level));
        processor.upgrade(raised, at.level());
        raised.mergeInto(changes);
        return level;
    }
}
