package io.dbfs.search;

import io.dbfs.machine.StateReader;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.UsageTotals;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;

/** Reads one state of the usage index. */
public final class UsageReader {
    private final StateReader state;

    UsageReader(StateReader state) {
        this.state = state;
    }

    /** Returns the totals below a directory, or of a user or group. */
    public UsageTotals of(QuotaSubject subject) {
        return UsageTables.totals(state, subject).toBuilder().clearRecords().build();
    }

    /** Visits the subdirectories with inode numbers above {@code after}, until the visitor returns false. */
    public void subdirectories(long directory, long after, LongPredicate visitor) {
        UsageTables.SUBDIRECTORIES.scan(state, new Pair(directory, after + 1), 1, key -> visitor.test(key.second()));
    }

    /** Visits all users or all groups that own something. */
    public void owners(QuotaSubject.Kind kind, BiConsumer<QuotaSubject, UsageTotals> visitor) {
        UsageTables.TOTALS.scan(state, new Pair(kind.getNumber(), 0), 1, (key, totals) -> {
            if (QuotaTable.usedInodes(totals) > 0) {
                visitor.accept(
                        QuotaSubject.newBuilder()
                                .setKind(kind)
                                .setId(key.second())
                                .build(),
                        totals.toBuilder().clearRecords().build());
            }
            return true;
        });
    }
}
