package io.dbfs.client.quota;

import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.QuotaAccess;
import java.util.List;
import java.util.function.Supplier;

/** Answers the quota queries of services from a mount's ledger. */
record LedgerAccess(QuotaLedger ledger) implements QuotaAccess {
    @Override
    public boolean exist() {
        return ledger.kinds().any();
    }

    @Override
    public List<InodeId> limitedDirectories(InodeId directory) {
        return ledger.above(directory).stream()
                .map(quota -> new InodeId(quota.id()))
                .toList();
    }

    @Override
    public long bytesBelow(InodeId directory) {
        return ledger.below(directory, List.of()).bytes();
    }

    @Override
    public void requireOwnerRoom(int uid, int gid, long bytes) {
        if (ledger.kinds().users() || ledger.kinds().groups()) {
            ledger.require(List.of(Subject.user(uid), Subject.group(gid)), Amount.ofBytes(bytes), false);
        }
    }

    @Override
    public <T> T overdraw(Supplier<T> operations) {
        return ledger.overdraw(operations);
    }

    @Override
    public <T> T withCredit(long bytes, long inodes, Supplier<T> operations) {
        return ledger.withCredit(new Amount(bytes, inodes), operations);
    }
}
