package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.Codec;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.proto.SkippedIds;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.proto.TimelineRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the IDs of a counter unique when a state goes back in time, and recognizes IDs that a lost state has issued.
 *
 * <p>Each term starts at an ID that follows from the clock, which advances faster than IDs are issued. Two continuations of one state
 * therefore issue different IDs without knowing of each other. The skipped ranges are recorded: an ID in one of them, or one beyond the
 * counter, proves that a newer state has existed.
 */
public final class Timeline {
    private static final Singleton<TimelineRecord> RECORD = new Singleton<>(70, Codec.of(TimelineRecord.parser()));

    private static final long CLOCK_ORIGIN_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long IDS_PER_MILLI = 32;

    /** Half of a cluster's chunk IDs, or 139 years. No skip goes further, so that a wrong clock cannot exhaust the IDs. */
    public static final long SKIP_LIMIT = 1L << 47;

    /** Covers the IDs that were issued after the highest one that a process has seen. */
    private static final int WITNESS_MARGIN = 1 << 30;

    private static final int RANGES_MAX = 256;

    private final TimelineRecord.Builder record;

    /** Reads the timeline of a state. Changes take effect with {@link #store}. */
    public Timeline(StateReader state) {
        record = RECORD.get(state).orElse(TimelineRecord.getDefaultInstance()).toBuilder();
    }

    public static TimelineCommand.Builder command(TimelineCommand.Kind kind) {
        return TimelineCommand.newBuilder().setKind(kind);
    }

    /** Returns the time of a command as a number of IDs. */
    private static long clock(ApplyContext at) {
        return (TimeUnit.NANOSECONDS.toMillis(at.timeNanos()) - CLOCK_ORIGIN_MILLIS) * IDS_PER_MILLI;
    }

    public RollbackStatus rollback() {
        return record.getRollback();
    }

    /** Returns the time of the backup, if the state was restored and no term has begun since. */
    public OptionalLong backupNanos() {
        return record.hasBackupNanos() ? OptionalLong.of(record.getBackupNanos()) : OptionalLong.empty();
    }

    /** Returns the time of the last command before the current term, or 0 if it is unknown. */
    public long previousTermNanos() {
        return record.getPreviousTermNanos();
    }

    /** Records that a restore has advanced the counter from {@code first} to {@code next}. */
    public void restored(StateReader state, long first, long next) {
        // The ID of a restored change log is the time of the backup.
        record.setBackupNanos(ChangeLog.id(state))
                .setLead(record.getLead() + StateMachine.RESTORE_GAP)
                .clearSkipped();
        record.getRollbackBuilder().clearSuspected();
        skip(first, next, true);
    }

    /** Returns the first ID of a new term, for a counter that started at {@code base} and has reached {@code next}. */
    public long beginTerm(Transaction state, long base, long next) {
        long clock = clock(state.at());
        long first = next;
        if (clock > 0 && record.getLead() + clock < SKIP_LIMIT) {
            first = Math.max(next, base + record.getLead() + clock);
            record.setLead(first - base - clock);
        }
        if (record.hasBackupNanos()) {
            record.getSkippedBuilder(record.getSkippedCount() - 1).setEnd(first);
            ChangeLog.invalidatePositions(state);
        } else {
            skip(next, first, false);
        }
        record.clearBackupNanos().setPreviousTermNanos(LogState.of(state).timeNanos());
        return first;
    }

    /** Returns whether an ID reveals a lost state that is not recorded yet. */
    public boolean isNewEvidence(long id, long next) {
        return id >= next || rangeOf(id).filter(range -> !range.getSeen()).isPresent();
    }

    /** Records an ID for which {@link #isNewEvidence} holds, and returns the next ID to issue. */
    public long witness(Transaction state, long id, long next) {
        long first = next;
        if (id >= next) {
            first = id + WITNESS_MARGIN;
            int ranges = record.getSkippedCount();
            skip(next, first, ranges > 0 && record.getSkipped(ranges - 1).getRestored());
        }
        if (!rangeOf(id).orElseThrow().setSeen(true).getRestored()) {
            suspect(state);
        }
        return first;
    }

    /** Records a rollback that no restore explains. */
    public void suspect(Transaction state) {
        record.getRollbackBuilder().setSuspected(true);
        loseSince(0, state.at());
        ChangeLog.invalidatePositions(state);
    }

    /** Records that files which were created between a time and now may have lost their contents. */
    public void loseSince(long nanos, ApplyContext at) {
        RollbackStatus.Builder rollback = record.getRollbackBuilder();
        rollback.setLostFromNanos(
                        rollback.getLostUntilNanos() == 0 ? nanos : Math.min(nanos, rollback.getLostFromNanos()))
                .setLostUntilNanos(Math.max(at.timeNanos(), rollback.getLostUntilNanos()));
    }

    public void setAuditing(boolean auditing) {
        record.getRollbackBuilder().setAuditing(auditing);
    }

    /** Gives up all lost states. */
    public void accept() {
        record.getSkippedBuilderList().forEach(range -> range.setSeen(true));
        record.getRollbackBuilder().clearSuspected().clearLostFromNanos().clearLostUntilNanos();
    }

    public void store(Transaction state) {
        RECORD.put(state, record.build());
    }

    private void skip(long first, long end, boolean restored) {
        if (record.getSkippedCount() == RANGES_MAX) {
            record.removeSkipped(0);
        }
        record.addSkippedBuilder().setFirst(first).setEnd(end).setRestored(restored);
    }

    private Optional<SkippedIds.Builder> rangeOf(long id) {
        return record.getSkippedBuilderList().stream()
                .filter(range -> range.getFirst() <= id && id < range.getEnd())
                .findFirst();
    }
}
