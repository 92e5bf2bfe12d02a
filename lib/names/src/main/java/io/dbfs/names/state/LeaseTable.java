package io.dbfs.names.state;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.DirectoryLeaseRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.JournalStateOrBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Reads which journal holds which lease. A lease is named by its inode. That of a directory covers the directory, its entries, and those
 * of their inodes that are no directories, have one link, and have no lease of their own.
 */
public final class LeaseTable {
    /** No journal has this id. */
    public static final long NOBODY = 0;

    /** Limits the journals that a mount leaves behind if it crashes repeatedly. */
    static final int REVOKED_MAX = 1_000;

    private final StateReader state;

    LeaseTable(StateReader state) {
        this.state = state;
    }

    /** Whether the lease of the inode's directory covers it, unless it has one of its own. */
    static boolean followsParent(Inode inode) {
        return inode.getType() != InodeType.DIRECTORY && inode.getLinkCount() == 1 && inode.getParent() != 0;
    }

    /** Returns the lease that covers an inode, whether or not it is held. */
    public long leaseOf(Inode inode) {
        return followsParent(inode) && holder(inode.getId()) == NOBODY ? inode.getParent() : inode.getId();
    }

    /** The journal that holds a lease, or {@link #NOBODY}. */
    public long holder(long lease) {
        return NamesTables.LEASES
                .get(state, lease)
                .map(DirectoryLeaseRecord::getJournal)
                .orElse(NOBODY);
    }

    /** The leases of a journal. Reads those of all journals. */
    public List<Long> heldBy(long journal) {
        List<Long> held = new ArrayList<>();
        NamesTables.LEASES.scan(state, (lease, record) -> {
            if (record.getJournal() == journal) {
                held.add(lease);
            }
            return true;
        });
        return held;
    }

    /** An open journal; ESTALE if it has ended. */
    public JournalState journal(long id) {
        return NamesTables.JOURNALS.get(state, id).orElseThrow(() -> ended(id));
    }

    /** An open journal; ESTALE if it has ended or was revoked. */
    public JournalState activeJournal(long id) {
        JournalState journal = journal(id);
        if (isRevoked(journal)) {
            throw ended(id);
        }
        return journal;
    }

    /** Whether a journal has lost its leases, and is only kept for a replay. */
    public static boolean isRevoked(JournalStateOrBuilder journal) {
        return journal.getRevokedNanos() != 0;
    }

    /** The revoked journals that are too old or too many to be kept, at this elapsed time of the log. */
    public List<JournalState> abandonedJournals(long nowNanos, Duration retention) {
        List<JournalState> newestFirst = journals().stream()
                .filter(LeaseTable::isRevoked)
                .sorted(Comparator.comparingLong(JournalState::getRevokedElapsedNanos)
                        .reversed())
                .toList();
        long kept = newestFirst.stream()
                .filter(journal -> nowNanos - journal.getRevokedElapsedNanos() <= retention.toNanos())
                .limit(REVOKED_MAX)
                .count();
        return newestFirst.subList((int) kept, newestFirst.size());
    }

    /** The failure of a request for a journal that has ended. */
    public static FsException ended(long journal) {
        return new FsException(Errno.ESTALE, "the leases of journal " + journal + " were revoked");
    }

    /** All open journals, including revoked ones: about one for each mount that has had a lease. */
    public List<JournalState> journals() {
        List<JournalState> journals = new ArrayList<>();
        NamesTables.JOURNALS.scan(state, (id, journal) -> journals.add(journal));
        return journals;
    }

    /** Whether a mount may have created this inode, and not shipped that yet. */
    public boolean isReserved(InodeId inode) {
        return journals().stream()
                .anyMatch(journal -> journal.getNextInode() <= inode.value() && inode.value() < journal.getEndInode());
    }
}
