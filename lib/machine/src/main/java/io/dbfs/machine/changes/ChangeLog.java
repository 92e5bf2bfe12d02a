package io.dbfs.machine.changes;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeTables.Place;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.ChangeLogRecord;
import io.dbfs.proto.ChangeMinute;
import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ChangeRetention;
import io.dbfs.proto.ChangeSet;
import io.dbfs.proto.PinRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes the change log in the same commit as the changes themselves. It is identical on every replica, because expiry
 * depends only on the log's elapsed time.
 */
public final class ChangeLog {
    /** Three days and 256 MiB, about two million changes. */
    static final ChangeRetention DEFAULT_RETENTION = ChangeRetention.newBuilder()
            .setMinutes((int) TimeUnit.DAYS.toMinutes(3))
            .setBytes(256L << 20)
            .build();

    /** The maximum number of minutes that one command deletes. The rest is deleted a minute later. */
    private static final int DELETED_AT_ONCE_MAX = 64;

    private static final long NANOS_PER_MINUTE = TimeUnit.MINUTES.toNanos(1);

    private ChangeLog() {}

    /**
     * Appends what was published to a transaction.
     *
     * @param previousNanos elapsed time of the entry before; 0 if the log begins with this one
     * @param bytes of all changes since the log began
     * @return {@code bytes} with those of this entry
     */
    public static long append(Transaction into, long previousNanos, long bytes) {
        long now = into.at().timeNanos();
        long minute = into.at().elapsedNanos() / NANOS_PER_MINUTE;
        boolean begins = previousNanos == 0;
        if (begins) {
            putLog(into, now);
        }
        if (begins || minute != previousNanos / NANOS_PER_MINUTE) {
            putMinute(into, minute, bytes);
            deleteOld(into, minute, bytes);
        }
        if (into.published().isEmpty()) {
            return bytes;
        }
        ChangeSet set = ChangeSet.newBuilder().addAllChanges(into.published()).build();
        ChangeTables.SETS.put(into, new Place(minute, into.at().index()), set);
        return bytes + set.getSerializedSize();
    }

    /**
     * Starts a new log in a restored state, which has none.
     *
     * @param id an ID that no other log of the group has had
     * @param bytes the size of all earlier changes
     */
    public static void restart(Transaction into, long id, long bytes) {
        putLog(into, id);
        putMinute(into, into.at().elapsedNanos() / NANOS_PER_MINUTE, bytes);
    }

    /** Returns the ID of the log, or 0 if it has not begun. */
    public static long id(StateReader state) {
        return ChangeTables.LOG.get(state).map(ChangeLogRecord::getLogId).orElse(0L);
    }

    /** Gives the log a new ID after a rollback, because the positions of its consumers may refer to lost changes. */
    public static void invalidatePositions(Transaction into) {
        ChangeTables.LOG
                .get(into)
                .ifPresent(log -> ChangeTables.LOG.put(
                        into, log.toBuilder().setLogId(into.at().timeNanos()).build()));
    }

    private static void putLog(Transaction into, long id) {
        ChangeTables.LOG.put(
                into,
                ChangeLogRecord.newBuilder()
                        .setLogId(id)
                        .setRetention(DEFAULT_RETENTION)
                        .build());
    }

    private static void putMinute(Transaction into, long minute, long bytes) {
        ChangeMinute begun = ChangeMinute.newBuilder()
                .setFirstIndex(into.at().index())
                .setBytesBefore(bytes)
                .setTimeNanos(hasElapsedTime(into) ? into.at().timeNanos() : 0)
                .build();
        ChangeTables.MINUTES.put(into, minute, begun);
    }

    private static void deleteOld(Transaction into, long minute, long bytes) {
        ChangeRetention retention = retention(into);
        long firstIndexKept = firstPinned(into);
        List<Long> minutes = new ArrayList<>();
        List<ChangeMinute> begun = new ArrayList<>();
        ChangeTables.MINUTES.scan(into, (at, first) -> {
            minutes.add(at);
            begun.add(first);
            return minutes.size() <= DELETED_AT_ONCE_MAX;
        });
        // The last minute of the list is kept, because its end is unknown.
        for (int i = 0; i + 1 < minutes.size(); i++) {
            boolean old = minutes.get(i) < minute - retention.getMinutes()
                    || bytes - begun.get(i).getBytesBefore() > retention.getBytes();
            if (!old || begun.get(i + 1).getFirstIndex() > firstIndexKept) {
                return;
            }
            if (begun.get(i + 1).getBytesBefore() > begun.get(i).getBytesBefore()) {
                recordDeletion(
                        into,
                        Math.min(
                                timeOf(minutes.get(i), begun.get(i)) + NANOS_PER_MINUTE,
                                timeOf(minutes.get(i + 1), begun.get(i + 1))));
            }
            ChangeTables.MINUTES.delete(into, minutes.get(i));
            ChangeTables.SETS.deleteAll(into, new Place(minutes.get(i), 0), 1);
        }
    }

    /** When a minute began, in nanoseconds since the epoch. */
    static long timeOf(long minute, ChangeMinute begun) {
        return begun.getTimeNanos() != 0 ? begun.getTimeNanos() : minute * NANOS_PER_MINUTE;
    }

    private static boolean hasElapsedTime(Transaction into) {
        return into.at().level() >= FeatureLevel.RELEASE_0_3;
    }

    private static void recordDeletion(Transaction into, long beforeNanos) {
        if (into.at().level() >= FeatureLevel.RELEASE_0_3) {
            ChangeLogRecord log = ChangeTables.LOG.get(into).orElseThrow();
            ChangeTables.LOG.put(
                    into, log.toBuilder().setDeletedBeforeNanos(beforeNanos).build());
        }
    }

    private static ChangeRetention retention(StateReader state) {
        return ChangeTables.LOG.get(state).map(ChangeLogRecord::getRetention).orElse(DEFAULT_RETENTION);
    }

    /** The first index that a consumer has still to read; deletes expired pins. */
    private static long firstPinned(Transaction into) {
        long now = into.at().elapsedNanos();
        long first = Long.MAX_VALUE;
        for (ChangePin pin : ChangeLogReader.pins(into)) {
            long expires = pin.getExpiresElapsedNanos() != 0 ? pin.getExpiresElapsedNanos() : pin.getExpiresNanos();
            if (expires <= now) {
                ChangeTables.PINS.delete(into, pin.getNameBytes());
            } else {
                first = Math.min(first, pin.getIndex() + 1);
            }
        }
        return first;
    }

    private static void pin(Transaction into, PinRequest request) {
        if (request.getMinutes() == 0) {
            ChangeTables.PINS.delete(into, request.getNameBytes());
            return;
        }
        long lifetime = request.getMinutes() * NANOS_PER_MINUTE;
        ChangePin pin = ChangePin.newBuilder()
                .setName(request.getName())
                .setIndex(request.getAfter().getIndex())
                .setExpiresNanos(into.at().timeNanos() + lifetime)
                .setExpiresElapsedNanos(hasElapsedTime(into) ? into.at().elapsedNanos() + lifetime : 0)
                .build();
        ChangeTables.PINS.put(into, request.getNameBytes(), pin);
    }

    /** Changes the retention or a pin. */
    public static void apply(Transaction into, ChangeLogCommand command) {
        switch (command.getCommandCase()) {
            case RETENTION ->
                ChangeTables.LOG
                        .get(into)
                        .ifPresent(log -> ChangeTables.LOG.put(
                                into,
                                log.toBuilder()
                                        .setRetention(command.getRetention())
                                        .build()));
            case PIN -> pin(into, command.getPin());
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
    }
}
