package io.dbfs.client.inode;

import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.QuotaAccess;
import java.util.List;
import java.util.Optional;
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
            ledger.requireRoom(List.of(Subject.user(uid), Subject.group(gid)), Amount.ofBytes(bytes));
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

    @Override
    public <T> T changeOwners(Attributes file, int uid, int gid, Optional<Attributes> replaced, Supplier<T> change) {
        // A file that has other names is not freed by its replacement.
        Optional<Attributes> freed = replaced.filter(old -> old.linkCount() == 1);
        if (freed.isEmpty()) {
            return change.get();
        }
        if (ledger.kinds().users() && uid != file.uid()) {
            requireGrowth(Subject.user(uid), file, freed.filter(old -> old.uid() == uid));
        }
        if (ledger.kinds().groups() && gid != file.gid()) {
            requireGrowth(Subject.group(gid), file, freed.filter(old -> old.gid() == gid));
        }
        return ledger.overdraw(change);
    }

    private void requireGrowth(Subject owner, Attributes file, Optional<Attributes> freed) {
        Amount before = freed.map(old -> new Amount(old.allocatedBytes(), 1)).orElse(Amount.NONE);
        ledger.requireRoom(List.of(owner), new Amount(file.allocatedBytes(), 1).beyond(before));
    }
}
