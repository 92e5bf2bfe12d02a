package io.dbfs.supernode.snapshot;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotSummary;
import io.dbfs.proto.SnapshotsRecord;
import io.dbfs.raft.HistorySweeper;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.snapshot.EarlyExpiry.Shortage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes and expires snapshots on the supernode's leader, one at a time on a thread of its own. Thread-safe. */
public final class SnapshotCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCoordinator.class);
    private static final int WAITING_MAX = 64;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    /** Less history than this is not the reason for a supernode's full disk. */
    private static final long METADATA_BYTES_MIN = 16 << 20;

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final BooleanSupplier diskLow;
    private final TimeSource time;
    private final SnapshotTaker taker;
    private final HistorySweeper sweeper;
    private final EarlyExpiry earlyExpiry;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("supernode-snapshots"));
    private final AtomicBoolean maintaining = new AtomicBoolean();

    /** Requests that wait or run, so that a client's retry joins its first attempt. */
    private final ConcurrentMap<Snapshot, CompletableFuture<CreateSnapshotReply>> requests = new ConcurrentHashMap<>();

    /** Used by the coordinator's thread only. */
    private long retryNanos;

    /** @param diskLow whether this process is running out of disk space */
    public SnapshotCoordinator(
            ReplicatedGroup group,
            SupernodeState state,
            ClusterRegistry registry,
            Channels channels,
            BooleanSupplier diskLow,
            TimeSource time) {
        this.state = state;
        this.registry = registry;
        this.diskLow = diskLow;
        this.time = time;
        this.taker = new SnapshotTaker(group, state, new ClusterHistories(state, registry, channels), time);
        this.sweeper = new HistorySweeper(group);
        this.earlyExpiry = new EarlyExpiry(time.monotonicNanos());
        this.retryNanos = time.monotonicNanos();
    }

    /** See {@link SnapshotTaker#take}. */
    CompletableFuture<CreateSnapshotReply> take(Snapshot wanted, long keepSeconds) {
        if (requests.size() >= WAITING_MAX && !requests.containsKey(wanted)) {
            return CompletableFuture.failedFuture(new FsException(Errno.EAGAIN, "too many snapshots are being taken"));
        }
        Snapshot request = wanted.getRequestId() != 0
                ? wanted
                : wanted.toBuilder()
                        .setRequestId(ThreadLocalRandom.current().nextLong())
                        .build();
        try {
            CompletableFuture<CreateSnapshotReply> taken = requests.computeIfAbsent(
                    request, first -> CompletableFuture.supplyAsync(() -> taker.take(first, keepSeconds), thread));
            return taken.whenComplete((reply, failure) -> requests.remove(request, taken));
        } catch (RejectedExecutionException stopping) {
            return CompletableFuture.failedFuture(state.notLeader());
        }
    }

    /** To be called once a second. Does not block. */
    public void tick() {
        if (!state.leads() || state.featureLevel() < FeatureLevel.RELEASE_0_3) {
            return;
        }
        sweeper.tick();
        boolean idle = state.readHere(names -> names.snapshots().settings().getScheduleCount() == 0
                && names.snapshots().all().isEmpty());
        if (!idle && !state.rollback().getSuspected() && maintaining.compareAndSet(false, true)) {
            thread.execute(this::maintain);
        }
    }

    private void maintain() {
        try {
            taker.deletePending();
            takeIfDue();
            expire();
        } catch (NotLeaderException | UnknownOutcomeException deposed) {
            LOG.debug("the next leader continues the maintenance of snapshots: {}", deposed.getMessage());
        } catch (RuntimeException failure) {
            LOG.error("the maintenance of snapshots failed and will be retried", failure);
        } finally {
            maintaining.set(false);
        }
    }

    private void takeIfDue() {
        SnapshotsRecord settings = state.readHere(names -> names.snapshots().settings());
        boolean due =
                new SnapshotSchedule(settings.getScheduleList()).isDue(settings.getScheduledNanos(), time.epochNanos());
        if (!due || time.monotonicNanos() - retryNanos < 0) {
            return;
        }
        try {
            CreateSnapshotReply taken = taker.take(
                    Snapshot.newBuilder()
                            .setKind(SnapshotKind.SNAPSHOT_SCHEDULED)
                            .build(),
                    0);
            if (taken.getUnflushedMountsCount() > 0) {
                LOG.warn(
                        "snapshot {} lacks the buffered changes of {}",
                        taken.getSnapshot().getName(),
                        taken.getUnflushedMountsList());
            }
        } catch (FsException failure) {
            retryNanos = time.monotonicNanos() + RETRY_AFTER.toNanos();
            LOG.warn("the scheduled snapshot failed and will be retried: {}", failure.explanation());
        }
    }

    private void expire() {
        SnapshotSummary summary = state.readHere(names -> names.snapshots().summary());
        delete(
                new SnapshotSchedule(summary.getScheduleList()).expired(visible(), time.epochNanos()),
                /* early= */ false);

        List<Snapshot> early = earlyExpiry.choose(visible(), shortage(summary), time.monotonicNanos());
        early.forEach(snapshot -> LOG.warn("snapshot {} expires early because space is short", snapshot.getName()));
        delete(early, /* early= */ true);
    }

    private Shortage shortage(SnapshotSummary summary) {
        if (summary.getMetadataBytes() > METADATA_BYTES_MIN && diskLow.getAsBoolean()) {
            return Shortage.CRITICAL;
        }
        List<ClusterId> clusters = state.readHere(NamesReader::clusters).stream()
                .map(cluster -> new ClusterId(cluster.getId()))
                .toList();
        if (registry.isPartial(clusters)) {
            return Shortage.NONE;
        }
        return clusters.stream()
                .map(cluster -> EarlyExpiry.shortage(registry.status(cluster, "")))
                .max(Comparator.naturalOrder())
                .orElse(Shortage.NONE);
    }

    private List<Snapshot> visible() {
        return state.readHere(names -> names.snapshots().visible());
    }

    private void delete(List<Snapshot> snapshots, boolean early) {
        if (!snapshots.isEmpty()) {
            SnapshotTaker.await(state.changeSnapshots(SnapshotCommand.newBuilder()
                    .setDelete(SnapshotCommand.Delete.newBuilder()
                            .addAllEpochs(
                                    snapshots.stream().map(Snapshot::getEpoch).toList())
                            .setEarly(early))));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        if (!DaemonThreads.finish(thread)) {
            LOG.warn("a snapshot is still being taken after shutdown");
        }
    }
}
