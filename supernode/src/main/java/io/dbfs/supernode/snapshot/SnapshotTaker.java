package io.dbfs.supernode.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.SessionId;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.Cut;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.PrepareCut;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot of all groups at one instant. Used by one thread, which it blocks.
 *
 * <p>Every group first logs a preparation and delays further changes. When all have done so, each logs a cut, which it refuses unless
 * it directly follows the preparation. All preparations precede all cuts and no group changes in between, so the snapshot is a state
 * that existed, whatever clocks and elections do.
 *
 * <p>Directory leases are suspended meanwhile. Otherwise a mount could commit a write while an earlier change is only in its journal.
 */
final class SnapshotTaker {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    /** Long enough for an election. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(6);

    private static final long RETRY_PAUSE_MILLIS = 250;

    /**
     * The initial time that a group waits for its cut. It doubles after each failure, so that slow disks cannot prevent
     * snapshots.
     */
    private static final int HOLD_MILLIS_FIRST = 200;

    private static final int HOLD_MILLIS_MAX = 1600;

    private final ReplicatedGroup group;
    private final SupernodeState state;
    private final ClusterHistories clusters;
    private final TimeSource time;

    SnapshotTaker(ReplicatedGroup group, SupernodeState state, ClusterHistories clusters, TimeSource time) {
        this.group = group;
        this.state = state;
        this.clusters = clusters;
        this.time = time;
    }

    /**
     * Takes a snapshot, or leaves none.
     *
     * @param wanted its kind, request ID and name; without a name, it is named after its kind and the time
     * @param keepSeconds its lifetime; 0 for none
     * @throws FsException ENOTCONN if a cluster stays unavailable
     */
    CreateSnapshotReply take(Snapshot wanted, long keepSeconds) {
        deletePending();
        List<Snapshot> existing = await(state.read(names -> names.snapshots().visible()));
        Optional<Snapshot> earlier = existing.stream()
                .filter(snapshot -> wanted.getRequestId() != 0 && snapshot.getRequestId() == wanted.getRequestId())
                .findFirst();
        if (earlier.isPresent()) {
            return CreateSnapshotReply.newBuilder()
                    .setSnapshot(earlier.get())
                    .addAllUnflushedMounts(earlier.get().getUnflushedMountsList())
                    .build();
        }
        try {
            return takeWithRetries(wanted, existing, keepSeconds);
        } finally {
            state.resumeLeases();
        }
    }

    private CreateSnapshotReply takeWithRetries(Snapshot wanted, List<Snapshot> existing, long keepSeconds) {
        List<String> unflushed = null;
        long deadline = time.monotonicNanos() + RETRY_TIMEOUT.toNanos();
        int holdMillis = HOLD_MILLIS_FIRST;
        while (true) {
            try {
                List<RegisteredCluster> serving = clusters.serving();
                long above = all(serving, clusters::check).stream().reduce(0L, Math::max);
                state.requireNoRollback();
                // This follows the check, so that mounts keep their leases while a cluster is down.
                if (unflushed == null) {
                    unflushed = describe(await(state.suspendLeases()));
                    deadline = time.monotonicNanos() + RETRY_TIMEOUT.toNanos();
                }
                Snapshot pending = await(state.changeSnapshots(SnapshotCommand.newBuilder()
                        .setBegin(SnapshotCommand.Begin.newBuilder()
                                .setSnapshot(named(wanted, existing).toBuilder()
                                        .addAllClusters(clusters.homes(serving))
                                        .addAllUnflushedMounts(
                                                state.featureLevel() >= FeatureLevel.RELEASE_0_4
                                                        ? unflushed
                                                        : List.of()))
                                .setAboveEpoch(above))));
                int hold = holdMillis;
                holdMillis = Math.min(2 * holdMillis, HOLD_MILLIS_MAX);
                return cut(pending.getEpoch(), serving, hold, keepSeconds)
                        .addAllUnflushedMounts(unflushed)
                        .build();
            } catch (FsException failure) {
                deletePending();
                pauseOrGiveUp(failure, deadline);
            }
        }
    }

    private void pauseOrGiveUp(FsException failure, long deadlineNanos) {
        if (failure.errno() != Errno.EAGAIN) {
            throw failure;
        }
        if (time.monotonicNanos() - deadlineNanos >= 0) {
            throw new FsException(
                    Errno.ENOTCONN,
                    "no snapshot was taken: " + failure.explanation()
                            + "; try again when `dbfs status` shows all clusters as available");
        }
        LOG.debug("taking a snapshot failed and will be retried: {}", failure.getMessage());
        await(new CompletableFuture<Boolean>().completeOnTimeout(true, RETRY_PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    private CreateSnapshotReply.Builder cut(
            long epoch, List<RegisteredCluster> serving, int holdMillis, long keepSeconds) {
        List<Function<HistoryCommand, CompletableFuture<HistoryOutcome>>> groups = new ArrayList<>();
        serving.forEach(cluster -> groups.add(command -> clusters.change(cluster, command)));
        groups.add(group::changeHistory);
        HistoryCommand prepare = HistoryCommand.newBuilder()
                .setPrepare(PrepareCut.newBuilder().setHoldMillis(holdMillis))
                .build();

        long beganNanos = time.monotonicNanos();
        List<HistoryOutcome> prepared = all(groups, each -> each.apply(prepare));
        long takenNanos = time.epochNanos();
        if (!clusters.serving().equals(serving)) {
            throw new FsException(Errno.EAGAIN, "the clusters have changed");
        }
        List<HistoryOutcome> cuts = all(
                IntStream.range(0, groups.size()).boxed().toList(),
                at -> groups.get(at)
                        .apply(HistoryCommand.newBuilder()
                                .setCut(Cut.newBuilder()
                                        .setEpoch(epoch)
                                        .setPrepareIndex(prepared.get(at).getIndex()))
                                .build()));
        long pauseNanos = time.monotonicNanos() - beganNanos;
        cuts.forEach(outcome -> Refusals.check(outcome.getRefusal()));

        Snapshot taken = await(state.changeSnapshots(SnapshotCommand.newBuilder()
                .setUpdate(SnapshotCommand.Update.newBuilder()
                        .setEpoch(epoch)
                        .setTimeNanos(takenNanos)
                        .setKeepSeconds(keepSeconds))));
        return CreateSnapshotReply.newBuilder()
                .setSnapshot(taken)
                .setPauseMicros(TimeUnit.NANOSECONDS.toMicros(pauseNanos));
    }

    /** Deletes what a failed attempt, or one of an earlier leader, has left. */
    void deletePending() {
        List<Long> pending = await(state.read(names -> names.snapshots().all())).stream()
                .filter(Snapshot::getPending)
                .map(Snapshot::getEpoch)
                .toList();
        if (!pending.isEmpty()) {
            await(state.changeSnapshots(SnapshotCommand.newBuilder()
                    .setDelete(SnapshotCommand.Delete.newBuilder().addAllEpochs(pending))));
        }
    }

    private Snapshot named(Snapshot wanted, List<Snapshot> existing) {
        return wanted.getName().isEmpty()
                ? wanted.toBuilder()
                        .setName(DefaultNames.of(
                                wanted.getKind(), time.wallClock().instant(), existing))
                        .build()
                : wanted;
    }

    private List<String> describe(List<SessionId> sessions) {
        return state.readHere(names -> sessions.stream()
                .map(id -> names.session(id)
                        .map(session -> session.getHost() + ":" + session.getMountPoint())
                        .orElse("the mount of expired session " + id))
                .sorted()
                .toList());
    }

    /** Starts all calls before it waits for any. */
    private static <T, R> List<R> all(List<T> targets, Function<T, CompletableFuture<R>> call) {
        List<CompletableFuture<R>> started = targets.stream().map(call).toList();
        return started.stream().map(SnapshotTaker::await).toList();
    }

    /** Waits for a future, and throws its failure unwrapped. */
    @CanIgnoreReturnValue
    static <R> R await(CompletableFuture<R> future) {
        try {
            return future.get();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new NotLeaderException("");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed);
        }
    }

    /** Names snapshots after their kind and the time. The names sort by time and contain no colon, which tar and rsync would misread. */
    private static final class DefaultNames {
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT)
                .withZone(ZoneOffset.UTC);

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
}
