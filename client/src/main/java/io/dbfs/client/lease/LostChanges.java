package io.dbfs.client.lease;

import com.google.protobuf.TextFormat;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.NameOperation;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The inodes whose changes were not confirmed when their journal ended, for the programs that still use them. The last batch may have been
 * applied all the same. Bounded; thread-safe.
 */
final class LostChanges {
    private static final Logger LOG = LoggerFactory.getLogger(LostChanges.class);

    /** Those of several full journals. */
    private static final int INODES_MAX = 65_536;

    private static final long UNREPORTED = Long.MAX_VALUE;

    private final NamesClient supernode;

    /** With the number of the report that first told a program of their last loss. */
    private final Map<Long, Long> inodes = new LinkedHashMap<>();

    private long reports;

    /** The reports that a handle has made itself, or that were made before it was opened. */
    static final class Cursor {
        private long reports;
    }

    LostChanges(NamesClient supernode) {
        this.supernode = supernode;
    }

    /** Notes and logs what a journal that has ended still has. */
    synchronized void add(LeaseJournal journal, String why) {
        List<LeaseJournal.Pending> lost = journal.pending().stream()
                .filter(LeaseJournal.Pending::isChange)
                .toList();
        if (lost.isEmpty()) {
            LOG.info("directory leases have ended, nothing is lost: {}", why);
            return;
        }
        LOG.error("directory leases have ended, and {} changes that were not synced may be lost: {}", lost.size(), why);
        for (LeaseJournal.Pending pending : lost) {
            NameOperation.Builder operation =
                    pending.entry().getDecided().getOperation().toBuilder().clearCaller();
            if (operation.hasSetXattr()) {
                operation.getSetXattrBuilder().clearValue();
            }
            LOG.warn("lost: {}", TextFormat.shortDebugString(operation));
            Arrays.stream(pending.changed()).forEach(this::note);
        }
        // For syncfs(2).
        note(InodeId.ROOT.value());
    }

    private void note(long inode) {
        // The oldest losses are forgotten first.
        inodes.remove(inode);
        inodes.put(inode, UNREPORTED);
        if (inodes.size() > INODES_MAX) {
            inodes.remove(inodes.keySet().iterator().next());
        }
    }

    /** For a new handle. */
    synchronized Cursor cursor() {
        Cursor cursor = new Cursor();
        cursor.reports = reports;
        return cursor;
    }

    /** Fails with EIO if the inode's creation was lost. May send a request. */
    void requireExisting(InodeId inode) {
        if (isUnreported(inode) && supernode.getInodes(List.of(inode)).isEmpty()) {
            throw failure(inode);
        }
    }

    /** For fsync(2): also fails once for each handle if another change of the inode was lost, as Linux reports a failed write-back (errseq_t). */
    void report(InodeId inode, Cursor cursor) {
        requireExisting(inode);
        synchronized (this) {
            if (cursor.reports < inodes.getOrDefault(inode.value(), 0L)) {
                cursor.reports = ++reports;
                inodes.replace(inode.value(), UNREPORTED, reports);
                throw failure(inode);
            }
        }
    }

    private synchronized boolean isUnreported(InodeId inode) {
        return inodes.getOrDefault(inode.value(), 0L) == UNREPORTED;
    }

    static FsException failure(InodeId inode) {
        return new FsException(Errno.EIO, "changes of " + inode + " were lost with their directory lease");
    }
}
