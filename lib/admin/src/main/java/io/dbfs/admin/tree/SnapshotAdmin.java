package io.dbfs.admin.tree;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.SnapshotViews.Created;
import io.dbfs.admin.tree.SnapshotViews.Deleted;
import io.dbfs.admin.tree.SnapshotViews.Listed;
import io.dbfs.admin.tree.SnapshotViews.Listing;
import io.dbfs.admin.tree.SnapshotViews.Rule;
import io.dbfs.admin.tree.SnapshotViews.Space;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.Progress;
import io.dbfs.common.SnapshotRetention;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterHistoryGrpc;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.DeleteSnapshotsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListReleasedDataReply;
import io.dbfs.proto.ListReleasedDataRequest;
import io.dbfs.proto.ListSnapshotsReply;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.SetSnapshotScheduleRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotDifference;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotRule;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.rpc.leader.RemoteCall;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Administers snapshots. */
public record SnapshotAdmin(SystemAccess access) {
    /** The schedule of a new system. */
    public static final List<Rule> DEFAULT_SCHEDULE = List.of(
            new Rule(Duration.ofHours(1).toSeconds(), 24),
            new Rule(Duration.ofDays(1).toSeconds(), 7));

    /** Takes a snapshot. Without a name, it is named after the time. */
    public Created create(Optional<String> name) {
        name.ifPresent(SnapshotAdmin::requireName);
        return create(CreateSnapshotRequest.newBuilder().setName(name.orElse("")));
    }

    /** Takes a snapshot that keeps the data of a backup for some time. */
    public Created createForBackup(Duration keep) {
        return create(CreateSnapshotRequest.newBuilder().setBackupKeepSeconds(Math.max(1, keep.toSeconds())));
    }

    /** Takes the snapshot of a content backup, which the supernode deletes when that run ends. */
    public CreateSnapshotReply createForRun(long run) {
        return call(
                SnapshotsGrpc.getCreateSnapshotMethod(),
                CreateSnapshotRequest.newBuilder()
                        .setRequestId(run)
                        .setBackupKeepSeconds(BackupTargets.SNAPSHOT_LIFETIME.toSeconds())
                        .build());
    }

    private static void requireName(String name) {
        try {
            SnapshotNames.requireValid(name);
        } catch (FsException invalid) {
            throw CommandFailure.usage(Quoting.name(name) + ": " + invalid.explanation());
        }
    }

    private Created create(CreateSnapshotRequest.Builder request) {
        CreateSnapshotReply reply = call(
                SnapshotsGrpc.getCreateSnapshotMethod(),
                request.setRequestId(ThreadLocalRandom.current().nextLong()).build());
        return new Created(
                reply.getSnapshot().getName(),
                JsonText.time(reply.getSnapshot().getTimeNanos()),
                List.copyOf(reply.getUnflushedMountsList()),
                reply.getPauseMicros() / 1000.0);
    }

    public Listing list() {
        return list(access.statusFromLeader());
    }

    /** As {@link #list()}, with the space from a status that the caller already has. */
    public Listing list(GetStatusReply status) {
        ListSnapshotsReply reply = listed();
        return new Listing(
                reply.getSnapshotsList().stream().map(Listed::of).toList(),
                Rule.of(reply.getScheduleList()),
                Space.of(status));
    }

    /** Returns all snapshots, oldest first. */
    public List<Snapshot> snapshots() {
        return listed().getSnapshotsList();
    }

    private ListSnapshotsReply listed() {
        return call(SnapshotsGrpc.getListSnapshotsMethod(), ListSnapshotsRequest.getDefaultInstance());
    }

    /** Returns the snapshot with a name, or the last one up to a time such as {@code @14:02}. */
    public Snapshot find(String reference) {
        List<Snapshot> candidates = snapshots().stream()
                .filter(snapshot -> snapshot.getKind() != SnapshotKind.SNAPSHOT_TEMPORARY
                        || snapshot.getName().equals(reference))
                .toList();
        ZonedDateTime now = InstantSource.system().instant().atZone(ZoneId.systemDefault());
        if (reference.startsWith("@") && SnapshotNames.endOf(reference, now).isEmpty()) {
            throw CommandFailure.usage(
                    Quoting.name(reference) + ": invalid time (expected: a time such as @14:02 or @2026-12-25T14:02)");
        }
        return SnapshotNames.find(
                        candidates,
                        Snapshot::getName,
                        snapshot -> Instant.EPOCH.plusNanos(snapshot.getTimeNanos()),
                        reference,
                        now)
                .orElseThrow(() -> unknown(reference));
    }

    private static CommandFailure unknown(String reference) {
        return CommandFailure.failed(
                (reference.startsWith("@") ? "no snapshot was taken up to " : "no snapshot is named ")
                        + Quoting.name(reference) + "; see: dbfs snapshot list");
    }

    /** Deletes snapshots by name. If a name is unknown, none is deleted. */
    public Deleted delete(List<String> names) {
        List<String> distinct = names.stream().distinct().toList();
        call(
                SnapshotsGrpc.getDeleteSnapshotsMethod(),
                DeleteSnapshotsRequest.newBuilder()
                        .addAllEpochs(epochsOf(distinct))
                        .addAllNames(distinct)
                        .build());
        return new Deleted(distinct, /* dryRun= */ false, null);
    }

    /** Estimates the space that {@link #delete} would release, and deletes nothing. */
    public Deleted estimateDeletion(List<String> names, Progress progress) {
        List<String> distinct = names.stream().distinct().toList();
        List<Long> epochs = epochsOf(distinct);
        return new Deleted(distinct, /* dryRun= */ true, new ReleaseForecast(access).of(epochs, progress));
    }

    private List<Long> epochsOf(List<String> names) {
        Map<String, Long> epochs =
                snapshots().stream().collect(Collectors.toMap(Snapshot::getName, Snapshot::getEpoch));
        for (String name : names) {
            if (name.startsWith("@")) {
                throw CommandFailure.usage(
                        Quoting.name(name) + ": snapshots are deleted by name only; see: dbfs snapshot list");
            }
            if (!epochs.containsKey(name)) {
                throw unknown(name);
            }
        }
        return names.stream().map(epochs::get).toList();
    }

    public List<Rule> schedule() {
        return Rule.of(listed().getScheduleList());
    }

    /** Replaces the schedule, and returns it in the order of its intervals. Without rules, the existing snapshots are kept. */
    @CanIgnoreReturnValue
    public List<Rule> setSchedule(List<Rule> rules) {
        List<Rule> sorted = rules.stream()
                .sorted(Comparator.comparingLong(Rule::intervalSeconds))
                .toList();
        call(
                SnapshotsGrpc.getSetSnapshotScheduleMethod(),
                SetSnapshotScheduleRequest.newBuilder()
                        .addAllRules(messages(sorted))
                        .build());
        return sorted;
    }

    /** Returns the names of the snapshots that the current schedule keeps and these rules would delete, oldest first. */
    public List<String> deletedBy(List<Rule> rules) {
        SnapshotRetention proposed = new SnapshotRetention(messages(rules));
        try {
            proposed.requireValid();
        } catch (FsException invalid) {
            throw CommandFailure.usage(invalid.explanation());
        }
        ListSnapshotsReply current = listed();
        Set<Snapshot> expiring =
                Set.copyOf(new SnapshotRetention(current.getScheduleList()).surplus(current.getSnapshotsList()));
        return proposed.surplus(current.getSnapshotsList()).stream()
                .filter(snapshot -> !expiring.contains(snapshot))
                .map(Snapshot::getName)
                .toList();
    }

    private static List<SnapshotRule> messages(List<Rule> rules) {
        return rules.stream()
                .map(rule -> SnapshotRule.newBuilder()
                        .setIntervalSeconds(rule.intervalSeconds())
                        .setKeep(rule.keep())
                        .build())
                .toList();
    }

    /**
     * Passes on the differences at and below a path, in no particular order.
     *
     * @param to empty for the live filesystem
     */
    public void compare(
            String from,
            Optional<String> to,
            String path,
            Progress progress,
            Consumer<SnapshotDifference> differences) {
        Snapshot earlier = find(from);
        Optional<Snapshot> later = to.map(this::find);
        if (later.isPresent() && later.get().getEpoch() < earlier.getEpoch()) {
            throw CommandFailure.usage(earlier.getName() + " was taken after "
                    + later.get().getName() + "; give the earlier snapshot first");
        }
        new SnapshotDiff(access, earlier, later.map(Snapshot::getEpoch).orElse(0L), path, differences).run(progress);
    }

    /** Reports a refusal in the supernode's own words, which name the cause and the remedy. */
    @CanIgnoreReturnValue
    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        try {
            return access.supernode(RemoteCall.of(method, request).ifUnimplemented(() -> {
                throw CommandFailure.failed(
                        "the supernode runs a release without snapshots; upgrade it, then run: dbfs upgrade finalize");
            }));
        } catch (FsException refused) {
            throw switch (refused.errno()) {
                case EINVAL -> CommandFailure.usage(refused.explanation());
                case ENOTCONN -> CommandFailure.unavailable(refused.explanation());
                case EEXIST, ENOSPC, EOPNOTSUPP -> CommandFailure.failed(refused.explanation());
                default -> refused;
            };
        }
    }

    /** Computes what the deletion of a set of snapshots would free. This is not the sum over its members, which share data. */
    private record ReleaseForecast(SystemAccess access) {
        Space of(List<Long> epochs, Progress progress) {
            long dataBytes = 0;
            long metadataBytes = 0;
            try (Progress.Step step = progress.start("chunks", 0)) {
                for (ClusterStatus cluster : access.allClusters()) {
                    Space freed = of(cluster, epochs, step);
                    dataBytes += freed.dataBytes();
                    metadataBytes += freed.metadataBytes();
                }
            }
            return new Space(dataBytes, metadataBytes);
        }

        private Space of(ClusterStatus cluster, List<Long> epochs, Progress.Step step) {
            // Only chunks whose references have been seen in part are remembered.
            Map<Long, Long> releasedBytes = new HashMap<>();
            long dataBytes = 0;
            long metadataBytes = 0;
            ByteString after = ByteString.EMPTY;
            do {
                ListReleasedDataReply page = access.cluster(
                        cluster,
                        ClusterHistoryGrpc.getListReleasedDataMethod(),
                        ListReleasedDataRequest.newBuilder()
                                .addAllEpochs(epochs)
                                .setAfter(after)
                                .build());
                for (ListReleasedDataReply.Reference chunk : page.getReferencesList()) {
                    if (releasedBytes.merge(chunk.getChunkId(), chunk.getReleasedBytes(), Long::sum)
                            >= chunk.getPastBytes()) {
                        releasedBytes.remove(chunk.getChunkId());
                        dataBytes += chunk.getSnapshotBytes();
                    }
                }
                metadataBytes += page.getRecordBytes();
                step.add(page.getReferencesCount());
                after = page.getNext();
            } while (!after.isEmpty());
            return new Space(dataBytes, metadataBytes);
        }
    }
}
