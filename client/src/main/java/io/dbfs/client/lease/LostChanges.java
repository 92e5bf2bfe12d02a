package io.dbfs.client.lease;

import com.google.protobuf.TextFormat;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.NameOperation;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports lost changes of names to programs. Because fsync(2) promises all earlier changes of names, a loss fails the next fsync
 * of each handle that was open, the first fsync of any later handle, and the first fsync of each affected inode. Bounded;
 * thread-safe.
 */
final class LostChanges {
    private static final Logger LOG = LoggerFactory.getLogger(LostChanges.class);

    /** This is enough for the inodes of several full journals. */
    private static final int INODES_MAX = 65_536;

    private final NamesClient supernode;

    /** The inodes whose lost changes were not reported yet, oldest first. */
    private final Set<Long> unreported = new LinkedHashSet<>();

    private long losses;

    private final KeptStore store;

    /** The last loss. Which handles have reported it is not kept, so each of them reports it once more after a takeover. */
    private KeptRecord record = KeptRecord.NONE;

    /** The last loss that was reported to a handle that was opened after it. */
    private long reportedToLaterHandle;

    /** The position of one handle in the sequence of losses. */
    static final class Cursor {
        private final long lossesAtOpen;
        private long reported;

        private Cursor(long losses) {
            lossesAtOpen = losses;
            reported = losses;
        }
    }

    LostChanges(NamesClient supernode, KeptStore store) {
        this.supernode = supernode;
        this.store = store;
        for (KeptRecord inherited :
                store.claimNewest(RecordKind.LOST_CHANGES, KeptRecord::owner).values()) {
            record = inherited;
            losses = 1;
            reportedToLaterHandle = inherited.key();
        }
    }

    /** Records and logs entries that were not confirmed. If the reply to their batch was lost, they may have been applied. */
    synchronized void add(Collection<LeaseJournal.Pending> entries, String why) {
        List<LeaseJournal.Pending> lost =
                entries.stream().filter(LeaseJournal.Pending::isChange).toList();
        if (lost.isEmpty()) {
            return;
        }
        LOG.error("{} changes that were made under directory leases and not synced may be lost: {}", lost.size(), why);
        for (LeaseJournal.Pending pending : lost) {
            NameOperation.Builder operation =
                    pending.entry().getDecided().getOperation().toBuilder().clearCaller();
            if (operation.hasSetXattr()) {
                operation.getSetXattrBuilder().clearValue();
            }
            LOG.warn("lost: {}", TextFormat.shortDebugString(operation));
            Arrays.stream(pending.changed()).forEach(this::note);
        }
        // The root is included so that syncfs(2) reports the loss.
        note(InodeId.ROOT.value());
        losses++;
        KeptRecord replaced = record;
        record = store.add(RecordKind.LOST_CHANGES, 0, 0);
        replaced.release();
    }

    private void note(long inode) {
        // The oldest losses are forgotten first.
        unreported.remove(inode);
        unreported.add(inode);
        if (unreported.size() > INODES_MAX) {
            unreported.remove(unreported.iterator().next());
        }
    }

    /** Returns a cursor for a new handle. */
    synchronized Cursor cursor() {
        return new Cursor(losses);
    }

    /** Returns a cursor for a handle of an earlier daemon; {@code openedAt} is the order of its record. */
    synchronized Cursor cursorOfInherited(long openedAt) {
        return new Cursor(openedAt < record.order() ? losses - 1 : losses);
    }

    /** Fails with EIO if the inode's creation was lost. May send a request. */
    void requireExisting(InodeId inode) {
        if (isUnreported(inode) && supernode.getInodes(List.of(inode)).isEmpty()) {
            throw failure(inode);
        }
    }

    /** Fails an fsync(2) with EIO if there is a loss to report to this handle, as Linux reports a failed write-back. */
    void report(InodeId inode, Cursor cursor) {
        requireExisting(inode);
        synchronized (this) {
            boolean fails = unreported.remove(inode.value()) || cursor.reported < losses;
            cursor.reported = losses;
            if (reportedToLaterHandle < cursor.lossesAtOpen) {
                reportedToLaterHandle = cursor.lossesAtOpen;
                record.setKey(reportedToLaterHandle == losses ? 1 : 0);
                fails = true;
            }
            if (fails) {
                throw failure(inode);
            }
        }
    }

    private synchronized boolean isUnreported(InodeId inode) {
        return unreported.contains(inode.value());
    }

    static FsException failure(InodeId inode) {
        return new FsException(
                Errno.EIO, "changes that preceded this use of " + inode + " were lost with their directory lease");
    }
}
