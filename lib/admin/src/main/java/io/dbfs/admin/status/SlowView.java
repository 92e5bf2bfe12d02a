package io.dbfs.admin.status;

import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An operation that waits, in a mount or in a server. The component names are JSON field names: they may be added, but
 * not changed or removed.
 *
 * @param mountPoint null in a server
 * @param operation in a server, the request
 * @param file a path, or an inode such as "inode 7"; null if the operation is not about one file, and in a server
 * @param waitsFor null if not known
 * @param server such as "node disk1"; null in a mount
 * @param caller who has sent the request to the server; null in a mount
 */
public record SlowView(
        double waitingSeconds,
        String host,
        @Nullable String mountPoint,
        String operation,
        @Nullable String file,
        @Nullable String waitsFor,
        @Nullable String server,
        @Nullable String caller) {
    /** The longest wait first. */
    static final Comparator<SlowView> LONGEST =
            Comparator.comparingDouble(SlowView::waitingSeconds).reversed();

    /** @param paths the paths to show in place of inode numbers */
    static List<SlowView> of(List<SlowMount> mounts, Map<Long, List<String>> paths) {
        return mounts.stream()
                .flatMap(mount -> mount.getOperationsList().stream().map(operation -> of(mount, operation, paths)))
                .toList();
    }

    private static SlowView of(SlowMount mount, SlowOperation operation, Map<Long, List<String>> paths) {
        List<String> names = paths.getOrDefault(operation.getInode(), List.of());
        String inode = operation.getInode() == 0 ? null : "inode " + Long.toUnsignedString(operation.getInode());
        return new SlowView(
                operation.getWaitingMillis() / 1000.0,
                mount.getHost(),
                mount.getMountPoint(),
                operation.getOperation(),
                names.isEmpty() ? inode : names.get(0),
                operation.getWaitsFor().isEmpty() ? null : operation.getWaitsFor(),
                null,
                null);
    }
}
