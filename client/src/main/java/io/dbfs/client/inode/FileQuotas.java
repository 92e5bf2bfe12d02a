package io.dbfs.client.inode;

import io.dbfs.client.contents.FileReader;
import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Standing;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.client.model.Identity;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Statistics;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.common.fs.Whence;
import java.util.ArrayList;
import java.util.List;

/** Charges the growth of files to their quotas, and shows quotas as the size of the filesystem. Thread-safe. */
public final class FileQuotas {
    private final QuotaLedger ledger;
    private final AttributeService stats;

    public FileQuotas(QuotaLedger ledger, AttributeService stats) {
        this.ledger = ledger;
        this.stats = stats;
    }

    /** Fails with EDQUOT if writing this range would allocate more than the file's quotas allow. Overwriting always passes. */
    public void admitWrite(OpenFile file, long offset, long length) {
        if (!ledger.kinds().any()) {
            return;
        }
        long atMost = mayAllocate(file, offset, length);
        if (atMost == 0) {
            return;
        }
        List<Subject> quotas = of(file);
        if (!ledger.tryCharge(quotas, Amount.ofBytes(atMost))) {
            ledger.admit(quotas, Amount.ofBytes(length - allocated(file.reader(), offset, length)));
        }
    }

    /** As {@link #admitWrite}, for a write at the end of the file. */
    public void admitAppend(OpenFile file, long length) {
        if (ledger.kinds().any()) {
            ledger.admit(of(file), Amount.ofBytes(length));
        }
    }

    /** Charges pages that the kernel writes back. They cannot be refused, because the program has changed them already. */
    public void chargePages(OpenFile file, long offset, long length) {
        if (ledger.kinds().any()) {
            ledger.charge(of(file), Amount.ofBytes(mayAllocate(file, offset, length)));
        }
    }

    /** As {@link #admitWrite}, for a clone, which allocates no more than its source has. */
    public void admitClone(OpenFile target, long offset, FileReader source, long sourceOffset, long length) {
        if (!ledger.kinds().any() || length <= 0) {
            return;
        }
        List<Subject> quotas = of(target);
        if (!ledger.tryCharge(quotas, Amount.ofBytes(length))) {
            long growth = allocated(source, sourceOffset, length) - allocated(target.reader(), offset, length);
            ledger.admit(quotas, Amount.ofBytes(Math.max(0, growth)));
        }
    }

    /** Fails with EDQUOT if a range could not be written now. Nothing is reserved. */
    public void requireRoom(OpenFile file, long offset, long length) {
        if (ledger.kinds().any()) {
            ledger.requireRoom(of(file), Amount.ofBytes(length - allocated(file.reader(), offset, length)));
        }
    }

    /** Fails with EDQUOT if the quotas of a directory have no room for some bytes now. Nothing is reserved. */
    public void requireRoom(InodeId directory, long bytes) {
        ledger.requireRoom(ledger.above(directory), Amount.ofBytes(bytes));
    }

    public QuotaAccess access() {
        return new LedgerAccess(ledger);
    }

    /** Records that a deleted file was closed, so that it will soon no longer be charged. */
    public void closedOrphan() {
        ledger.released();
    }

    /** Returns an upper bound that needs no extents. */
    private static long mayAllocate(OpenFile file, long offset, long length) {
        long size = file.contents().sizeBytes();
        long inside = Math.max(0, Math.min(length, size - offset));
        return length - inside + Math.min(inside, Math.max(0, size - file.committedAllocatedBytes()));
    }

    /** Returns the bytes of a range that are not holes. */
    private static long allocated(FileReader file, long offset, long length) {
        long end = offset + length;
        long bytes = 0;
        try {
            for (long at = file.seek(offset, Whence.SEEK_DATA); at < end; at = file.seek(at, Whence.SEEK_DATA)) {
                long hole = file.seek(at, Whence.SEEK_HOLE);
                bytes += Math.min(hole, end) - at;
                at = hole;
            }
        } catch (FsException noMoreData) {
            if (noMoreData.errno() != Errno.ENXIO) {
                throw noMoreData;
            }
        }
        return bytes;
    }

    private List<Subject> of(OpenFile file) {
        // Another mount may have moved the file, or given it to another user.
        Identity identity =
                file.isIdentityOutdated() && !file.isOrphan() ? stats.identity(file.inode()) : file.identity();
        List<Subject> quotas = new ArrayList<>(ledger.above(file.directory()));
        if (ledger.kinds().users()) {
            quotas.add(Subject.user(identity.uid()));
        }
        if (ledger.kinds().groups()) {
            quotas.add(Subject.group(identity.gid()));
        }
        return quotas;
    }

    /** Narrows the statistics of the system to the tightest quota above an inode. */
    public Statistics narrow(Statistics system, InodeId inode) {
        if (!ledger.kinds().directories()) {
            return system;
        }
        Identity identity = stats.oldIdentity(inode);
        Statistics shown = system;
        long tightestBytes = Long.MAX_VALUE;
        for (Standing quota :
                ledger.standings(ledger.above(identity.isDirectory() ? inode : stats.directoryOf(identity)))) {
            Amount free = quota.limit().beyond(quota.used());
            if (quota.limit().bytes() != 0 && free.bytes() < tightestBytes) {
                tightestBytes = free.bytes();
                shown = new Statistics(
                        quota.limit().bytes(),
                        free.bytes(),
                        Math.min(free.bytes(), system.freeBytes()),
                        shown.freeInodes() < system.freeInodes()
                                ? shown.inodes()
                                : quota.used().inodes(),
                        shown.freeInodes());
            }
            if (quota.limit().inodes() != 0 && free.inodes() < shown.freeInodes()) {
                shown = new Statistics(
                        shown.totalBytes(),
                        shown.unusedBytes(),
                        shown.freeBytes(),
                        quota.limit().inodes() - free.inodes(),
                        free.inodes());
            }
        }
        return shown;
    }
}
