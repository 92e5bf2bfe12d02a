package io.dbfs.admin.tree;

import io.dbfs.common.text.ByteText;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.proto.UsageTotals;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * A quota and its usage. The components are JSON fields. A limit is null if there is none, and the usage while it is being counted.
 *
 * @param kind "directory", "user" or "group"
 * @param path null for a user or group
 * @param id the inode number, user ID or group ID
 */
public record QuotaView(
        String kind,
        @Nullable String path,
        long id,
        @Nullable Long usedBytes,
        @Nullable Long limitBytes,
        @Nullable Long usedInodes,
        @Nullable Long limitInodes) {
    static QuotaView of(QuotaUsage usage) {
        Quota quota = usage.getQuota();
        return new QuotaView(
                quota.getSubject().getKind().name().toLowerCase(Locale.ROOT),
                usage.getPath().isEmpty() ? null : ByteText.decode(usage.getPath()),
                quota.getSubject().getId(),
                usage.hasUsed()
                        ? usage.getUsed().getAllocatedBytes() + usage.getUsed().getOrphanBytes()
                        : null,
                quota.getBytes() == 0 ? null : quota.getBytes(),
                usage.hasUsed() ? inodes(usage.getUsed()) : null,
                quota.getInodes() == 0 ? null : quota.getInodes());
    }

    private static long inodes(UsageTotals used) {
        return used.getFiles() + used.getDirectories() + used.getOthers() + used.getOrphans();
    }

    boolean hasLimit() {
        return limitBytes != null || limitInodes != null;
    }

    /** Returns "/path", "user 1000" or "group 100". */
    public String subject() {
        return path != null ? path : kind + " " + id;
    }

    /** Returns the larger of the used parts of both limits, where 1 is full; empty without a limit or a count. */
    public OptionalDouble fullness() {
        return DoubleStream.concat(part(usedBytes, limitBytes), part(usedInodes, limitInodes))
                .max();
    }

    private static DoubleStream part(@Nullable Long used, @Nullable Long limit) {
        return used == null || limit == null ? DoubleStream.empty() : DoubleStream.of((double) used / limit);
    }
}
