package io.dbfs.machine.changes;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeTables.Place;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeLogRecord;
import io.dbfs.proto.ChangeMinute;
import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChangeRetention;
import io.dbfs.proto.ChangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads the change log as of one view. Used by one thread. */
public final class ChangeLogReader {

    private final StateView view;
    private final ChangeLogRecord log;

    private ChangeLogReader(StateView view, ChangeLogRecord log) {
        this.view = view;
        this.log = log;
    }

    /** Returns a reader, or nothing if the group's feature level has no change log. */
    public static Optional<ChangeLogReader> of(StateView view) {
        return ChangeTables.LOG.get(view).map(log -> new ChangeLogReader(view, log));
    }

    /** Returns the consumers that prevent changes from being deleted. */
    public static List<ChangePin> pins(StateReader state) {
        List<ChangePin> all = new ArrayList<>();
        ChangeTables.PINS.scan(state, (name, pin) -> all.add(pin));
        return all;
    }

    /** Identifies this log among those of all groups and systems. */
    public long id() {
        return log.getLogId();
    }

    public ChangeRetention retention() {
        return log.getRetention();
    }

    public List<ChangePin> pins() {
        return pins(view);
    }

    /**
     * Fails if the changes after a position have expired, or if the position does not belong to this log.
     *
     * @throws FsException ESTALE, ERANGE
     */
    public void requireKept(ChangePosition position) {
        if (position.getLogId() != id()) {
            throw new FsException(Errno.ESTALE, "the position belongs to another change log");
        }
        long oldest = oldest().getIndex();
        if (position.getIndex() < oldest) {
            throw new FsException(
                    Errno.ERANGE,
                    "changes after " + position.getIndex() + " have been deleted; the oldest position is " + oldest);
        }
    }

    /**
     * Fails if changes at or after a time may have been deleted.
     *
     * @throws FsException ERANGE
     */
    public void requireKeptSince(long timeNanos) {
        Minute first = firstFrom(0).orElseThrow();
        long keptSince = log.getDeletedBeforeNanos();
        if (keptSince == 0 && first.begun.getBytesBefore() > 0) {
            // A restore or an earlier release has deleted changes without recording their time.
            keptSince = ChangeLog.timeOf(first.number, first.begun);
        }
        if (timeNanos < keptSince) {
            throw new FsException(Errno.ERANGE, "changes since that time have been deleted");
        }
    }

    /** The first position from which everything is kept. */
    public ChangePosition oldest() {
        return position(first().getFirstIndex() - 1);
    }

    /** Returns the position after the last change. */
    public ChangePosition newest() {
        return position(view.index());
    }

    private ChangePosition position(long index) {
        return ChangePosition.newBuilder().setLogId(id()).setIndex(index).build();
    }

    /** Time of the last change, in nanoseconds since the epoch; empty if the log has none. */
    public OptionalLong lastChangeNanos() {
        long[] minute = new long[1];
        ChangeTables.MINUTES.scan(view, (number, begun) -> {
            minute[0] = number;
            return true;
        });
        long[] last = new long[1];
        ChangeTables.SETS.scan(view, new Place(minute[0], 0), 0, (place, set) -> {
            last[0] = lastOf(set).getTimeNanos();
            return true;
        });
        return last[0] == 0 ? OptionalLong.empty() : OptionalLong.of(last[0]);
    }

    /** Bytes of the changes that are kept, without those since the last full minute. */
    public long bytes() {
        ChangeMinute[] last = {ChangeMinute.getDefaultInstance()};
        ChangeTables.MINUTES.scan(view, (minute, begun) -> {
            last[0] = begun;
            return true;
        });
        return last[0].getBytesBefore() - first().getBytesBefore();
    }

    private ChangeMinute first() {
        return firstFrom(0).orElseThrow().begun;
    }

    private record Minute(long number, ChangeMinute begun) {}

    /** The first minute with entries from {@code number} on. */
    private Optional<Minute> firstFrom(long number) {
        List<Minute> found = new ArrayList<>(1);
        ChangeTables.MINUTES.scan(view, number, 0, (minute, begun) -> {
            found.add(new Minute(minute, begun));
            return false;
        });
        return found.stream().findFirst();
    }

    /** The position before the first change at or after a time; the newest one if there is none. */
    public ChangePosition at(long timeNanos) {
        long[] index = {view.index()};
        // Search from the oldest minute, because times are not in order if a clock was corrected.
        long[] minute = {0};
        ChangeTables.MINUTES.scan(view, (number, begun) -> {
            boolean before = ChangeLog.timeOf(number, begun) < timeNanos;
            minute[0] = before ? number : minute[0];
            return before;
        });
        Place from = new Place(minute[0], 0);
        ChangeTables.SETS.scan(view, from, 0, (place, set) -> {
            boolean before = lastOf(set).getTimeNanos() < timeNanos;
            if (!before) {
                index[0] = place.index() - 1;
            }
            return before;
        });
        return position(index[0]);
    }

    private static Change lastOf(ChangeSet set) {
        return set.getChanges(set.getChangesCount() - 1);
    }

    /**
     * Visits what log entries after {@code index} changed, in order.
     *
     * @param index at least that of {@link #oldest}: changes before it are gone
     */
    public void read(long index, Visitor visitor) {
        ChangeTables.SETS.scan(
                view,
                new Place(minuteOf(index + 1), index + 1),
                0,
                (place, set) -> visitor.visit(place.index(), set.getChangesList()));
    }

    /** The index of the last log entry after {@code index} that changed something; {@code index} if there is none. */
    public long lastChange(long index) {
        long[] last = {index};
        read(index, (at, changes) -> {
            last[0] = at;
            return true;
        });
        return last[0];
    }

    /** Returns the minute that an entry belongs to. It uses a binary search, because followers call it frequently. */
    private long minuteOf(long index) {
        long reached = firstFrom(0).orElseThrow().number;
        long step = 1;
        for (Optional<Minute> next = begunBy(index, reached + step);
                next.isPresent();
                next = begunBy(index, reached + step)) {
            reached = next.get().number;
            step *= 2;
        }
        long after = reached + step;
        while (after - reached > 1) {
            long middle = reached + (after - reached) / 2;
            Optional<Minute> next = begunBy(index, middle);
            if (next.isPresent()) {
                reached = next.get().number;
            } else {
                after = middle;
            }
        }
        return reached;
    }

    /** The first minute from {@code number} on, if it had begun when the entry at {@code index} was applied. */
    private Optional<Minute> begunBy(long index, long number) {
        return firstFrom(number).filter(minute -> minute.begun.getFirstIndex() <= index);
    }

    /** Receives changes until it returns false. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives the changes of the log entry at this index, and returns false to stop. */
        boolean visit(long index, List<Change> changes);
    }
}
