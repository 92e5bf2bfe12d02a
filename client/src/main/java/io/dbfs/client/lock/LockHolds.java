package io.dbfs.client.lock;

import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.takeover.KeptRecord;
import java.util.HashMap;
import java.util.Map;

/** The records of the owners that hold locks at one cluster, or have lost them without knowing it. Guarded by its owner. */
final class LockHolds {
    private final LockRecords records;
    private final Map<Owner, Hold> holds = new HashMap<>();

    private record Hold(long lease, KeptRecord record) {}

    LockHolds(LockRecords records) {
        this.records = records;
    }

    /** Brings the record of an owner up to date. That of a lost lock keeps the lease that has ended. */
    void update(Owner owner, LockOwners owners, LockLease lease) {
        if (!records.store().isKept() || owners.isLost(owner)) {
            return;
        }
        Hold before = holds.get(owner);
        if (owners.grants(owner) <= 0) {
            holds.remove(owner);
        } else if (before == null || !lease.is(before.lease())) {
            holds.put(
                    owner,
                    new Hold(
                            lease.number(),
                            records.granted(owner.inode(), owner.id(), lease.number(), lease.length())));
        } else {
            return;
        }
        if (before != null) {
            before.record().release();
        }
    }

    void restore(Owner owner, LockRecords.InheritedHold inherited) {
        holds.put(owner, new Hold(inherited.lease(), inherited.record()));
    }

    /** Returns the record of an owner with one more holder. */
    KeptRecord retain(Owner owner) {
        Hold hold = holds.get(owner);
        return hold == null ? KeptRecord.NONE : hold.record().retain();
    }
}
