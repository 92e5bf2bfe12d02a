package io.dbfs.names.state;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.proto.UsageTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads quotas from a state. As thread-safe as the state, which the caller closes. */
public final class QuotaTable {
    private final StateReader state;

    public QuotaTable(StateReader state) {
        this.state = state;
    }

    public static QuotaSubject directory(long inode) {
        return QuotaSubject.newBuilder()
                .setKind(QuotaSubject.Kind.DIRECTORY)
                .setId(inode)
                .build();
    }

    public static QuotaSubject user(int uid) {
        return QuotaSubject.newBuilder()
                .setKind(QuotaSubject.Kind.USER)
                .setId(Integer.toUnsignedLong(uid))
                .build();
    }

    public static QuotaSubject group(int gid) {
        return QuotaSubject.newBuilder()
                .setKind(QuotaSubject.Kind.GROUP)
                .setId(Integer.toUnsignedLong(gid))
                .build();
    }

    /** Returns the bytes that count against a quota. */
    public static long usedBytes(UsageTotals totals) {
        return totals.getAllocatedBytes() + totals.getOrphanBytes();
    }

    /** Returns the inodes that count against a quota. */
    public static long usedInodes(UsageTotals totals) {
        return totals.getFiles() + totals.getDirectories() + totals.getOthers() + totals.getOrphans();
    }

    /** Returns the larger of the used parts of a quota's two limits; 1 is full. */
    public static double fullness(QuotaUsage usage) {
        Quota quota = usage.getQuota();
        return Math.max(
                quota.getBytes() == 0 ? 0 : (double) usedBytes(usage.getUsed()) / quota.getBytes(),
                quota.getInodes() == 0 ? 0 : (double) usedInodes(usage.getUsed()) / quota.getInodes());
    }

    public static boolean hasLimits(Quota quota) {
        return quota.getBytes() != 0 || quota.getInodes() != 0;
    }

    public QuotaSettings settings() {
        return NamesTables.QUOTA_SETTINGS.get(state).orElse(QuotaSettings.getDefaultInstance());
    }

    /** Returns a subject's quota, which has no limits if none is set. */
    public Quota of(QuotaSubject subject) {
        return NamesTables.QUOTAS
                .get(state, subject)
                .orElseGet(() -> Quota.newBuilder().setSubject(subject).build());
    }

    /** Visits the quotas that follow a subject, by kind and ID, until the visitor returns false. */
    public void after(QuotaSubject subject, Predicate<Quota> visitor) {
        NamesTables.QUOTAS.scan(state, subject, 0, (key, quota) -> key.equals(subject) || visitor.test(quota));
    }

    /**
     * Returns the quotas of a directory and of those above it, the nearest first. Incomplete uploads are outside of the tree.
     *
     * @throws FsException ENOENT if the directory does not exist
     */
    public List<Quota> above(InodeId directory) {
        List<Quota> quotas = new ArrayList<>();
        for (InodeId at = directory; !at.equals(InodeId.TRANSFERS); ) {
            long parent = NamesTables.INODES
                    .get(state, at)
                    .orElseThrow(() -> new FsException(Errno.ENOENT))
                    .getParent();
            NamesTables.QUOTAS.get(state, directory(at.value())).ifPresent(quotas::add);
            if (parent == 0 || at.equals(InodeId.ROOT)) {
                break;
            }
            at = new InodeId(parent);
        }
        return quotas;
    }
}
