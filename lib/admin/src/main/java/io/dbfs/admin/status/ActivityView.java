package io.dbfs.admin.status;

import io.dbfs.proto.ActivityRow;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a mount, a user, a directory or a node is busy with. The component names are those of its JSON: they may be added, but not changed
 * or removed.
 *
 * @param subject such as "host:/mnt/data", a uid, a path, or a node's name
 * @param latencySeconds mean duration of an operation
 * @param readBytesPerSecond null for users and directories, like the bytes written
 */
public record ActivityView(
        String subject,
        double operationsPerSecond,
        double bytesPerSecond,
        double latencySeconds,
        @Nullable Double readBytesPerSecond,
        @Nullable Double writtenBytesPerSecond) {

    static List<ActivityView> of(List<ActivityRow> rows) {
        return rows.stream()
                .map(row -> new ActivityView(
                        row.getSubject(),
                        row.getOperationsPerSecond(),
                        row.getBytesPerSecond(),
                        (double) row.getLatencyMicros() / TimeUnit.SECONDS.toMicros(1),
                        row.hasReadBytesPerSecond() ? row.getReadBytesPerSecond() : null,
                        row.hasWrittenBytesPerSecond() ? row.getWrittenBytesPerSecond() : null))
                .toList();
    }
}
