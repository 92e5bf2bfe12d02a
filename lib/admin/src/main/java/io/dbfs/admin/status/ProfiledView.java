package io.dbfs.admin.status;

import io.dbfs.proto.ProfileReport;
import io.dbfs.proto.ProfiledOperation;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One of the slowest operations. The component names are those of its JSON: they may be added, but not changed or removed.
 *
 * @param file a path, or an inode such as "inode 7"
 * @param waitedFor what it waited for longest; null if for no other process
 */
public record ProfiledView(
        double seconds,
        String operation,
        String file,
        double waitedSeconds,
        @Nullable String waitedFor) {
    /** The slowest first. */
    static List<ProfiledView> of(ProfileReport report) {
        return report.getOperationsList().stream().map(ProfiledView::of).toList();
    }

    private static ProfiledView of(ProfiledOperation operation) {
        return new ProfiledView(
                seconds(operation.getDurationMicros()),
                operation.getOperation(),
                operation.getPath().isEmpty()
                        ? "inode " + Long.toUnsignedString(operation.getInode())
                        : operation.getPath(),
                seconds(operation.getWaitedMicros()),
                operation.getWaitedFor().isEmpty() ? null : operation.getWaitedFor());
    }

    private static double seconds(long micros) {
        return (double) micros / TimeUnit.SECONDS.toMicros(1);
    }
}
