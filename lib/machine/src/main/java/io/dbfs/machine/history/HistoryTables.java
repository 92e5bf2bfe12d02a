package io.dbfs.machine.history;

import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.Table;
import io.dbfs.proto.EpochRecord;
import io.dbfs.proto.HistoryRecord;

/** The tables of the history. Their tags are below those of the change log, so that backups include them. */
final class HistoryTables {
    /** The epochs that are living, or that are deleted and still have records. */
    static final Table<Long, EpochRecord> EPOCHS =
            new Table<>(120, KeyCodec.ofLong(epoch -> epoch, epoch -> epoch), Codec.of(EpochRecord.parser()));

    /** Maps a key, a zero byte and an epoch to the value that the key had at that epoch. See {@link PastRecords}. */
    static final byte PAST = 121;

    /** Lists the same records by epoch and key. */
    static final byte PAST_BY_EPOCH = 122;

    static final Singleton<HistoryRecord> HISTORY = new Singleton<>(123, Codec.of(HistoryRecord.parser()));

    private HistoryTables() {}
}
