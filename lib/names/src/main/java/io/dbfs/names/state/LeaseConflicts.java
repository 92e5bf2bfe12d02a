package io.dbfs.names.state;

import io.dbfs.proto.Inode;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Collects the leases that forbid a request to use the inodes that it reads. Every request reads a directory's inode before its entries,
 * so none has to say beforehand which leases it needs. Used by one thread.
 */
public final class LeaseConflicts implements Consumer<Inode> {
    private final LeaseTable table;
    private final LongPredicate allowed;
    private final Set<Long> leases = new LinkedHashSet<>();
    private long lastChecked;

    /** @param allowed whether the request may use what this journal holds, which may be {@link LeaseTable#NOBODY} */
    LeaseConflicts(LeaseTable table, LongPredicate allowed) {
        this.table = table;
        this.allowed = allowed;
    }

    /**
     * Creates the check for a read. A session's own leases do not conflict, because it flushes its journal first. 0
     * means no session.
     */
    public static LeaseConflicts ofReader(LeaseTable table, long session) {
        return new LeaseConflicts(
                table,
                holder -> holder == LeaseTable.NOBODY || table.journal(holder).getSession() == session);
    }

    @Override
    public void accept(Inode inode) {
        long lease = table.leaseOf(inode);
        // The entries of a listing all have the same lease.
        if (lease != lastChecked && !allowed.test(table.holder(lease))) {
            leases.add(lease);
        }
        lastChecked = lease;
    }

    /** Returns the conflicting leases found so far. */
    public Set<Long> leases() {
        return leases;
    }
}
