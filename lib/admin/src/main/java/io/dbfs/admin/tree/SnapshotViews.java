package io.dbfs.admin.tree;

import io.dbfs.admin.json.JsonText;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotRule;
import io.dbfs.proto.SnapshotSummary;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What commands and the console show about snapshots. The components are JSON fields. */
public final class SnapshotViews {
    private SnapshotViews() {}

    /**
     * A snapshot.
     *
     * @param kind "manual", "scheduled", "backup" or "temporary"
     * @param expires null if it has no fixed lifetime
     */
    public record Listed(
            String name, String time, String kind, @Nullable String expires) {
        static Listed of(Snapshot snapshot) {
            return new Listed(
                    snapshot.getName(),
                    JsonText.time(snapshot.getTimeNanos()),
                    snapshot.getKind().name().replace("SNAPSHOT_", "").toLowerCase(Locale.ROOT),
                    snapshot.getExpiresNanos() == 0 ? null : JsonText.time(snapshot.getExpiresNanos()));
        }
    }

    /** Takes a snapshot in every interval, and keeps those of the last {@code keep} intervals. */
    public record Rule(long intervalSeconds, int keep) {
        private static final Map<Duration, String> NAMED_INTERVALS = Map.of(
                Duration.ofMinutes(1),
                "minutely",
                Duration.ofHours(1),
                "hourly",
                Duration.ofDays(1),
                "daily",
                Duration.ofDays(7),
                "weekly");

        static List<Rule> of(List<SnapshotRule> rules) {
            return rules.stream()
                    .map(rule -> new Rule(rule.getIntervalSeconds(), rule.getKeep()))
                    .toList();
        }

        /** Returns a schedule in words, such as "every 15m, keep 8; daily, keep 7". */
        public static String describe(List<Rule> rules) {
            return rules.isEmpty()
                    ? "none"
                    : rules.stream()
                            .map(rule -> rule.frequency() + ", keep " + rule.keep)
                            .collect(Collectors.joining("; "));
        }

        private String frequency() {
            Duration interval = Duration.ofSeconds(intervalSeconds);
            return NAMED_INTERVALS.getOrDefault(interval, "every " + Quantities.text(interval));
        }
    }

    /**
     * Space that only snapshots hold.
     *
     * @param dataBytes on all replicas
     * @param metadataBytes on each server that stores this metadata, added up over the supernode and the clusters
     */
    public record Space(long dataBytes, long metadataBytes) {
        public static Space of(GetStatusReply status) {
            return new Space(
                    status.getClustersList().stream()
                            .mapToLong(cluster -> cluster.getFigures().getSnapshotBytes())
                            .sum(),
                    status.getSnapshots().getMetadataBytes()
                            + status.getClustersList().stream()
                                    .mapToLong(cluster -> cluster.getFigures().getSnapshotMetadataBytes())
                                    .sum());
        }

        public String describe() {
            return Quantities.describeBytes(dataBytes) + " on all replicas and "
                    + Quantities.describeBytes(metadataBytes) + " of metadata";
        }
    }

    /**
     * The snapshots as a whole.
     *
     * @param newest the time of the newest one
     */
    public record Summary(int count, @Nullable String newest, List<Rule> schedule, Space held) {
        public static Summary of(GetStatusReply status) {
            SnapshotSummary summary = status.getSnapshots();
            return new Summary(
                    summary.getCount(),
                    summary.getCount() == 0 ? null : JsonText.time(summary.getNewestNanos()),
                    Rule.of(summary.getScheduleList()),
                    Space.of(status));
        }
    }

    /** All snapshots, oldest first. */
    public record Listing(List<Listed> snapshots, List<Rule> schedule, Space held) {}

    /**
     * A new snapshot.
     *
     * @param unflushedMounts the mounts whose buffered changes it lacks
     * @param pauseMillis an upper bound on the time for which changes were delayed
     */
    public record Created(String name, String time, List<String> unflushedMounts, double pauseMillis) {}

    /**
     * The result of a deletion.
     *
     * @param freed for a dry run, what the clusters would free, without the supernode's metadata
     */
    public record Deleted(
            List<String> snapshots,
            boolean dryRun,
            @Nullable Space freed) {}
}
