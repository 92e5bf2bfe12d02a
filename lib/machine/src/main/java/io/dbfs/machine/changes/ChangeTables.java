package io.dbfs.machine.changes;

import com.google.protobuf.ByteString;
import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Table;
import io.dbfs.proto.ChangeLogRecord;
import io.dbfs.proto.ChangeMinute;
import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ChangeSet;

/** The tables of the change log. Their tags are reserved in every state machine. */
final class ChangeTables {
    /** The minutes in which a command was applied, keyed by minutes since 1970. */
    static final Table<Long, ChangeMinute> MINUTES = new Table<>(
            StateMachine.RESERVED_FROM,
            KeyCodec.ofLong(minute -> minute, minute -> minute),
            Codec.of(ChangeMinute.parser()));

    /** The changes of each log entry. A whole minute of them expires with one range deletion. */
    static final Table<Place, ChangeSet> SETS = new Table<>(
            StateMachine.RESERVED_FROM + 1,
            KeyCodec.ofLongs(Place::minute, Place::index, Place::new),
            Codec.of(ChangeSet.parser()));

    static final Singleton<ChangeLogRecord> LOG =
            new Singleton<>(StateMachine.RESERVED_FROM + 2, Codec.of(ChangeLogRecord.parser()));
    /** The pins, keyed by the name of their consumer. */
    static final Table<ByteString, ChangePin> PINS =
            new Table<>(StateMachine.RESERVED_FROM + 3, KeyCodec.NAME, Codec.of(ChangePin.parser()));

    private ChangeTables() {}

    /**
     * The key of a change set.
     *
     * @param minute the log time in minutes since 1970
     * @param index the index of the log entry
     */
    record Place(long minute, long index) {}
}
