package io.dbfs.client.lease;

import com.google.protobuf.TextFormat;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.NameOperation;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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

    private final NamesClient supernode;
    private final Set<Long> inodes = new LinkedHashSet<>();

    LostChanges(NamesClient supernode) {
        this.supernode = supernode;
    }

    /** Notes and logs what a journal that has ended still has. */
    synchronized void add(LeaseJournal journal, String why) {
        List<LeaseJournal.Pending> lost = journal.pending().stream()
                .filter(pending -> pending.entry().hasDecided())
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
            Arrays.stream(pending.changed()).forEach(inodes::add);
        }
        // For syncfs(2).
        inodes.add(InodeId.ROOT.value());
        while (inodes.size() > INODES_MAX) {
            inodes.remove(inodes.iterator().next());
        }
    }

    /** Fails with EIO if the inode's creation was lost. May send a request. */
    void requireExisting(InodeId inode) {
        if (contains(inode) && supernode.getInodes(List.of(inode)).isEmpty()) {
            throw failure(inode);
        }
    }

    /** For fsync(2): also fails once if another change of the inode was lost, as Linux reports a failed write-back. */
    void report(InodeId inode) {
        requireExisting(inode);
        synchronized (this) {
            if (inodes.remove(inode.value())) {
                throw failure(inode);
            }
        }
    }

    private synchronized boolean contains(InodeId inode) {
        return inodes.contains(inode.value());
    }

    static FsException failure(InodeId inode) {
        return new FsException(Errno.EIO, "changes of " + inode + " were lost with their directory lease");
    }
}
