package io.dbfs.supernode.snapshot;

import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Names snapshots after their kind and the time. The names sort by time and contain no colon, which tar and rsync would misread. */
final class DefaultNames {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private DefaultNames() {}

    static String of(SnapshotKind kind, Instant now, List<Snapshot> existing) {
        String prefix = switch (kind) {
            case SNAPSHOT_SCHEDULED -> "auto-";
            case SNAPSHOT_BACKUP -> "backup-";
            case SNAPSHOT_TEMPORARY -> "temp-";
            case SNAPSHOT_MANUAL, UNRECOGNIZED -> "snap-";
        };
        Set<String> taken = existing.stream().map(Snapshot::getName).collect(Collectors.toSet());
        String name = prefix + TIME.format(now);
        for (int number = 2; taken.contains(name); number++) {
            name = prefix + TIME.format(now) + "-" + number;
        }
        return name;
    }
}
