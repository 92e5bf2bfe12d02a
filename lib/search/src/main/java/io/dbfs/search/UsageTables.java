package io.dbfs.search;

import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Table;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.UsagePositions;
import io.dbfs.proto.UsageRecord;
import io.dbfs.proto.UsageTotals;

/** The tables of the usage index. */
final class UsageTables {
    private static final KeyCodec<Long> ID = KeyCodec.ofLong(id -> id, id -> id);
    private static final KeyCodec<Pair> PAIR = KeyCodec.ofLongs(Pair::first, Pair::second, Pair::new);

    static final Singleton<UsagePositions> POSITIONS = new Singleton<>(1, Codec.of(UsagePositions.parser()));

    /** By inode. */
    static final Table<Long, UsageRecord> RECORDS = new Table<>(2, ID, Codec.of(UsageRecord.parser()));

    /** By the kind and ID of a quota's subject. Totals of zero are absent. */
    static final Table<Pair, UsageTotals> TOTALS = new Table<>(3, PAIR, Codec.of(UsageTotals.parser()));

    /** Parent and directory. */
    static final KeySet<Pair> SUBDIRECTORIES = new KeySet<>(4, PAIR);

    /** Cluster and file whose size is not known. */
    static final KeySet<Pair> UNSIZED = new KeySet<>(5, PAIR);

    /** Files without a name. No change log reports their end. */
    static final KeySet<Long> ORPHANS = new KeySet<>(6, ID);

    /** Bounds the tags above. */
    static final int LAST_TAG = 6;

    private UsageTables() {}

    static Pair key(QuotaSubject subject) {
        return new Pair(subject.getKindValue(), subject.getId());
    }

    static UsageTotals totals(StateReader state, QuotaSubject subject) {
        return TOTALS.get(state, key(subject)).orElse(UsageTotals.getDefaultInstance());
    }

    /** Returns the sum of two totals, or their difference if the sign is -1. */
    static UsageTotals add(UsageTotals base, int sign, UsageTotals more) {
        return UsageTotals.newBuilder()
                .setFiles(base.getFiles() + sign * more.getFiles())
                .setDirectories(base.getDirectories() + sign * more.getDirectories())
                .setOthers(base.getOthers() + sign * more.getOthers())
                .setSizeBytes(base.getSizeBytes() + sign * more.getSizeBytes())
                .setAllocatedBytes(base.getAllocatedBytes() + sign * more.getAllocatedBytes())
                .setOrphans(base.getOrphans() + sign * more.getOrphans())
                .setOrphanBytes(base.getOrphanBytes() + sign * more.getOrphanBytes())
                .setRecords(base.getRecords() + sign * more.getRecords())
                .build();
    }
}
