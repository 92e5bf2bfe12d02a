package io.dbfs.cluster.mirror;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorRecord;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.SetMirrorPosition;
import io.dbfs.proto.TaskKind;
import io.dbfs.rpc.leader.LogFollower;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one cluster for one epoch: first all files that differ, unless an earlier run has finished that, and then those that change.
 * {@link #poll} and {@link #work} are called by one thread at a time; the other methods are thread-safe.
 */
final class MirrorRun implements LogFollower.Consumer, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorRun.class);

    /** After this many failures in a row, work pauses until the next tick. */
    private static final int FAILURES_MAX = 3;

    private static final long POSITION_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final int THROTTLED_BYTES_MAX = 1 << 20;

    private final ClusterDuty started;
    private final Supplier<ClusterDuty> duties;
    private final MirrorPorts ports;
    private final MirroredCluster source;
    private final SourceLog sourceLog = new SourceLog();
    private final FileComparison comparison;
    private final FileCopier copier;
    private final TimeSource time;
    private final Runnable signal;
    /** Null while the constructor subscribes. */
    private volatile MirrorSources.@Nullable Subscription log;

    /** Whether the next reply is still to be requested. */
    private final AtomicBoolean paused = new AtomicBoolean();

    private volatile @Nullable FsException ended;
    private volatile @Nullable MirrorQueue queue;
    /** Whether the comparison is done and all that it found is copied. */
    private volatile boolean hasAllFiles;

    private volatile Checkpoint passed = new Checkpoint(0, 0, 0, ClusterDuty.getDefaultInstance());
    private @Nullable Checkpoint pending;
    private long probedNanos;
    private boolean cleaned;
    private @Nullable SetMirrorPosition recorded;
    private long recordedNanos;
    /** The number of lost chunks here when this run began to compare; 0 once that number has changed. */
    private long knownLostChunks;

    /** A moment at which the source's log ended at {@code index}. The mirror passes it when it has copied {@code lastChange}. */
    private record Checkpoint(long epochNanos, long index, long lastChange, ClusterDuty duty) {}

    /**
     * Begins to follow the other cluster.
     *
     * @param duties returns the present duty
     * @param record how far earlier runs have come
     * @param signal called when there is work
     */
    MirrorRun(
            ClusterDuty duty,
            Supplier<ClusterDuty> duties,
            Optional<MirrorRecord> record,
            MirrorPorts ports,
            Runnable signal) {
        this.started = duty;
        this.duties = duties;
        this.ports = ports;
        this.time = ports.time();
        this.signal = signal;
        source = ports.sources().cluster(duty.getCopies(), duty.getEpoch());
        copier = new FileCopier(source, ports.store(), ports.threads(), duty.getEpoch(), sourceLog, time.monotonic());
        probedNanos = time.monotonicNanos() - PROBE_NANOS;
        FollowRequest.Builder start =
                FollowRequest.newBuilder().addKinds(ChangeKind.WRITTEN).addKinds(ChangeKind.DROPPED);
        record.filter(known -> known.getEpoch() == duty.getEpoch() && known.getComplete())
                .ifPresent(known -> {
                    start.setAfter(known.getPosition());
                    sourceLog.saw(known.getPosition());
                    queue = new MirrorQueue(known.getPosition());
                });
        hasAllFiles = queue != null;
        knownLostChunks = hasAllFiles ? 0 : ports.store().lostChunks();
        comparison = new FileComparison(source, ports.store(), hasAllFiles);
        log = ports.sources().follow(duty.getCopies(), start.build(), this);
    }

    /** Whether the present duty needs another run, or none. */
    boolean isOver() {
        ClusterDuty duty = duties.get();
        return duty.getEpoch() != started.getEpoch() || !duty.getCopies().equals(started.getCopies());
    }

    @Override
    public void onReply(FollowReply reply) {
        MirrorQueue waiting = queue;
        if (waiting == null) {
            waiting = new MirrorQueue(reply.getPosition());
            queue = waiting;
        }
        waiting.add(reply);
        paused.set(true);
        requestReply(waiting);
        signal.run();
    }

    @Override
    public void onEnd(FsException reason) {
        ended = reason;
        signal.run();
    }

    /**
     * Asks the source about once per second where its log ends. Blocks.
     *
     * @throws FsException if the source does not answer; ERANGE or ESTALE if another run has to compare everything again
     */
    void poll() {
        MirrorQueue waiting = queue;
        if (waiting != null) {
            sourceLog.saw(waiting.received());
            requestReply(waiting);
        }
        FsException reason = ended;
        if (reason == null && time.monotonicNanos() - probedNanos < PROBE_NANOS) {
            return;
        }
        ClusterDuty duty = duties.get();
        long now = time.epochNanos();
        // This comes first, so that a cluster that has started empty at the source's address cannot invalidate the
        // position.
        ChangePosition end = source.probe(/* copying= */ false);
        sourceLog.require(end);
        if (reason != null) {
            throw new FsException(Errno.ESTALE, String.valueOf(reason.getMessage()), reason);
        }
        requireNoNewLoss();
        if (waiting != null && (pending == null || !pending.duty().equals(duty))) {
            pending = new Checkpoint(now, end.getIndex(), source.lastChange(waiting.received()), duty);
        }
        probedNanos = time.monotonicNanos();
    }

    /** Audits and scrubs find lost chunks at any time. Those that copying cannot replace, as in snapshots, cause only one comparison. */
    private void requireNoNewLoss() {
        long lost = ports.store().lostChunks();
        if (lost != knownLostChunks) {
            // Even a lower number can include new losses.
            knownLostChunks = 0;
            if (lost > 0 && hasAllFiles) {
                throw new FsException(Errno.ESTALE, "this cluster has lost chunks; comparing all files");
            }
        }
    }

    /** Copies files until none is due. Blocks, and fails as {@link #poll}. */
    void work() {
        if (!cleaned) {
            copier.clean();
            if (!hasAllFiles && recordsPositions()) {
                save(SetMirrorPosition.newBuilder());
            }
            cleaned = true;
        }
        MirrorQueue waiting = queue;
        int failures = 0;
        while (waiting != null && failures < FAILURES_MAX && !isOver()) {
            boolean compares = !comparison.isDone() && !waiting.isFull();
            if (compares) {
                comparison.nextPage(waiting, time.epochNanos());
            }
            Optional<Map.Entry<InodeId, MirrorQueue.Waiting>> next = waiting.take(time.epochNanos());
            if (next.isPresent()) {
                failures = copy(waiting, next.get().getKey(), next.get().getValue()) ? 0 : failures + 1;
            }
            if (comparison.isDone() && !waiting.hasDifferences()) {
                publish(waiting.reached(), next.isEmpty());
            }
            if (next.isEmpty() && !compares) {
                return;
            }
            poll();
        }
    }

    /** Returns whether the file was copied. */
    private boolean copy(MirrorQueue waiting, InodeId inode, MirrorQueue.Waiting file) {
        RunningTask.Builder task = RunningTask.newBuilder()
                .setKind(TaskKind.TASK_MIRROR)
                .setInode(inode.value())
                .setTotalBytes(file.sizeBytes());
        FileCopier.Cause change = comparison.hasPassed(inode) && !waiting.differs(inode)
                ? FileCopier.Cause.CHANGED
                : FileCopier.Cause.DIFFERS;
        CopyPace pace = new CopyPace();
        try {
            ports.running()
                    .run(
                            task,
                            progress ->
                                    copier.copy(inode, file.dropped() ? FileCopier.Cause.DROPPED : change, bytes -> {
                                        pace.await(bytes);
                                        progress.advance(bytes);
                                    }));
            waiting.copied(inode, file);
            return true;
        } catch (RuntimeException failure) {
            String reason = "inode " + inode.value() + " is not copied yet: " + failure.getMessage();
            waiting.failed(inode, file, reason, time.epochNanos());
            if (!(failure instanceof FsException refusal) || refusal.errno() == Errno.ESTALE) {
                throw failure;
            }
            LOG.info("{}", reason);
            return false;
        }
    }

    /** Throttles one copy unless clients are waiting for it, and renews the source's hold meanwhile. */
    private final class CopyPace {
        private long renewedNanos = time.monotonicNanos();

        void await(int bytes) {
            for (int left = bytes; left > 0; left -= THROTTLED_BYTES_MAX) {
                if (isOver()) {
                    throw new FsException(Errno.EINTR, "this node no longer copies the cluster");
                }
                ClusterDuty duty = duties.get();
                IntConsumer bandwidth =
                        duty.getAwaitsCopies() || duty.getChecksComplete() ? ports.charge() : ports.throttle();
                bandwidth.accept(Math.min(left, THROTTLED_BYTES_MAX));
                if (time.monotonicNanos() - renewedNanos >= RENEWAL_NANOS) {
                    renew();
                }
            }
        }

        private void renew() {
            renewedNanos = time.monotonicNanos();
            try {
                var _ = source.probe(/* copying= */ true);
            } catch (FsException failure) {
                // The nodes serve chunks during an election, so a long copy need not start again.
                LOG.info(
                        "the source has not renewed its hold on the file that is being copied: {}",
                        failure.getMessage());
            }
        }
    }

    private void requestReply(MirrorQueue waiting) {
        MirrorSources.Subscription following = log;
        if (following != null && !waiting.isFull() && paused.getAndSet(false)) {
            following.proceed().run();
        }
    }

    /** Publishes the position up to which all files are copied, for later runs, the supernode and the source. */
    private void publish(ChangePosition reached, boolean isIdle) {
        if (recordsPositions() && (isIdle || !hasAllFiles || time.monotonicNanos() - recordedNanos >= POSITION_NANOS)) {
            save(SetMirrorPosition.newBuilder().setPosition(reached).setComplete(true));
        }
        if (pending != null && reached.getIndex() >= pending.lastChange()) {
            passed = pending;
            pending = null;
        }
        if (!hasAllFiles) {
            hasAllFiles = true;
            LOG.info("this cluster has all files of cluster {}", started.getCopies());
        }
        if (duties.get().getAwaitsCopies()) {
            source.confirm(reached);
        }
    }

    /**
     * Below this level, a position may have been saved too early by an earlier release, so every run compares all
     * files.
     */
    private boolean recordsPositions() {
        return ports.store().featureLevel() >= FeatureLevel.RELEASE_0_4;
    }

    private void save(SetMirrorPosition.Builder position) {
        SetMirrorPosition command = position.setEpoch(started.getEpoch()).build();
        if (!command.equals(recorded)) {
            ports.store()
                    .commit(ContentsCommand.newBuilder()
                            .setSetMirrorPosition(command)
                            .build());
            recorded = command;
            recordedNanos = time.monotonicNanos();
        }
    }

    MirrorLag lag() {
        boolean incomplete = !hasAllFiles;
        Checkpoint copied = passed;
        ClusterDuty duty = duties.get();
        MirrorQueue waiting = queue;
        MirrorLag.Builder lag = waiting == null ? MirrorLag.newBuilder() : waiting.lag(time.epochNanos()).toBuilder();
        // Without a number, the checkpoint may answer an earlier check.
        boolean answers = copied.duty().equals(duty) && (duty.getCheck() != 0 || lag.getFiles() == 0);
        return lag.setCompares(incomplete)
                .setComplete(duty.getChecksComplete() && answers)
                .setCheck(duty.getCheck())
                .setCopiedNanos(copied.epochNanos())
                .setCopiedIndex(copied.index())
                .build();
    }

    @Override
    public void close() {
        Objects.requireNonNull(log).cancel().run();
    }
}
