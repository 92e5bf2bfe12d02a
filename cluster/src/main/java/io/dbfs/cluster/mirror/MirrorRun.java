package io.dbfs.cluster.mirror;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.cluster.contents.operation.MirrorFile;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorRecord;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.SetMirrorPosition;
import io.dbfs.proto.TaskKind;
import io.dbfs.rpc.changes.LogFollower;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies one cluster for as long as the duty lasts: first what differs, unless an earlier run has said how far it came, then what changes.
 * {@link #work} is called by one thread at a time; the other methods are thread-safe.
 */
final class MirrorRun implements LogFollower.Consumer, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorRun.class);
    private static final int PAGE_FILES = 1000;
    /** Beyond these the other cluster is taken for unreachable. */
    private static final int FAILURES_MAX = 3;

    private static final long POSITION_NANOS = 10_000_000_000L;

    private volatile ClusterDuty duty;
    private final MirrorStore store;
    private final MirroredCluster source;
    private final FileCopier copier;
    private final RunningTasks running;
    private final TimeSource time;
    private final Runnable signal;
    private final BooleanSupplier stopped;
    private final LogFollower log;

    @GuardedBy("this")
    private final Queue<FollowReply> arrived = new ArrayDeque<>();

    @GuardedBy("this")
    private @Nullable FsException ended;

    private volatile @Nullable MirrorQueue queue;
    private volatile boolean compares;
    private volatile boolean complete;
    private boolean cleaned;
    /** All files up to this inode are compared. */
    private long comparedTo;

    private ChangePosition recorded = ChangePosition.getDefaultInstance();
    private long recordedNanos;

    /**
     * Begins to follow the other cluster.
     *
     * @param record how far earlier runs have come
     * @param signal called when there is work
     * @param stopped whether to return from {@link #work} soon
     */
    MirrorRun(
            ClusterDuty duty,
            Optional<MirrorRecord> record,
            MirrorPorts ports,
            Runnable signal,
            BooleanSupplier stopped) {
        this.duty = duty;
        this.store = ports.store();
        this.source = ports.sources().cluster(duty.getCopies());
        this.copier = new FileCopier(source, store, ports.threads(), duty.getEpoch());
        this.running = ports.running();
        this.time = ports.time();
        this.signal = signal;
        this.stopped = stopped;
        FollowRequest.Builder start =
                FollowRequest.newBuilder().addKinds(ChangeKind.WRITTEN).addKinds(ChangeKind.DROPPED);
        record.filter(known -> known.getEpoch() == duty.getEpoch()).ifPresent(known -> {
            start.setAfter(known.getPosition());
            recorded = known.getPosition();
            queue = new MirrorQueue(recorded);
        });
        compares = queue == null;
        log = ports.sources().follow(duty.getCopies(), start.build(), this);
        log.start();
    }

    /** Goes on with another duty; false if that needs another run. */
    boolean follow(ClusterDuty next) {
        if (next.getEpoch() != duty.getEpoch() || !next.getCopies().equals(duty.getCopies())) {
            return false;
        }
        duty = next;
        return true;
    }

    @Override
    public void onReply(FollowReply reply) {
        synchronized (this) {
            arrived.add(reply);
        }
        signal.run();
    }

    @Override
    public void onEnd(FsException reason) {
        synchronized (this) {
            ended = reason;
        }
        signal.run();
    }

    /**
     * Copies what is to be copied. Blocks.
     *
     * @throws FsException if a cluster does not answer, to be tried again; ERANGE or ESTALE if everything has to be compared again, by
     *     another run
     */
    void work() {
        if (!cleaned) {
            copier.clean();
            cleaned = true;
        }
        int failures = 0;
        MirrorQueue waiting = takeReplies();
        while (waiting != null && !stopped.getAsBoolean()) {
            if (compares && !waiting.isFull()) {
                comparePage(waiting);
            }
            Optional<Map.Entry<InodeId, MirrorQueue.Waiting>> next = waiting.take(time.epochNanos());
            if (next.isPresent()) {
                failures = copy(waiting, next.get().getKey(), next.get().getValue(), failures);
            }
            record(waiting, next.isEmpty());
            if (duty.getAwaitsCopies() && !compares) {
                source.confirm(duty.getEpoch(), waiting.reached());
            }
            complete = duty.getChecksComplete() && !compares && isAllCopied(waiting);
            waiting = next.isEmpty() && !compares ? null : takeReplies();
        }
    }

    private boolean isAllCopied(MirrorQueue waiting) {
        ChangePosition reached = waiting.reached();
        return waiting.isEmpty() && source.lastChange(reached) == reached.getIndex();
    }

    /** Returns how many failures there were in a row. */
    private int copy(MirrorQueue waiting, InodeId inode, MirrorQueue.Waiting file, int failures) {
        RunningTask.Builder task = RunningTask.newBuilder()
                .setKind(TaskKind.TASK_MIRROR)
                .setInode(inode.value())
                .setTotalBytes(file.sizeBytes());
        try {
            running.run(task, progress -> copier.copy(inode, progress::advance));
            waiting.copied(file);
            return 0;
        } catch (FsException failure) {
            waiting.failed(inode, file, time.epochNanos());
            if (failure.errno() == Errno.ESTALE || failures + 1 >= FAILURES_MAX) {
                throw failure;
            }
            LOG.info("{} is not copied yet: {}", inode, failure.getMessage());
            return failures + 1;
        }
    }

    /** Queues the changes that have arrived; null if the other cluster has not answered yet. */
    private @Nullable MirrorQueue takeReplies() {
        MirrorQueue waiting = queue;
        while (waiting == null || !waiting.isFull()) {
            FollowReply reply;
            synchronized (this) {
                if (ended != null) {
                    throw ended;
                }
                reply = arrived.poll();
            }
            if (reply == null) {
                return waiting;
            }
            if (waiting == null) {
                waiting = new MirrorQueue(reply.getPosition());
                queue = waiting;
            }
            waiting.add(reply);
            log.proceed();
        }
        return waiting;
    }

    /** Queues the next files that differ, and those that the other cluster does not have. */
    private void comparePage(MirrorQueue waiting) {
        ListFilesReply page = source.files(comparedTo);
        long last = page.getEnd() ? -1 : page.getFiles(page.getFilesCount() - 1).getInode();
        dropOthers(page, last, waiting);
        for (FileAttributes file : page.getFilesList()) {
            InodeId inode = new InodeId(file.getInode());
            if (!MirrorFile.isCopyOf(store.attributes(inode), file)) {
                waiting.add(inode, file.getSize(), time.epochNanos());
            }
        }
        comparedTo = last;
        if (page.getEnd()) {
            compares = false;
            LOG.info("finished comparing all files of cluster {} with this mirror", duty.getCopies());
        }
    }

    /** Queues files here that are missing in the page, up to the inode {@code last}. */
    private void dropOthers(ListFilesReply page, long last, MirrorQueue waiting) {
        Set<Long> there =
                page.getFilesList().stream().map(FileAttributes::getInode).collect(Collectors.toSet());
        long after = comparedTo;
        List<FileAttributes> here;
        do {
            here = store.files(after, PAGE_FILES);
            for (FileAttributes file : here) {
                after = file.getInode();
                if (Long.compareUnsigned(after, last) > 0) {
                    return;
                }
                if (!there.contains(after)) {
                    waiting.add(new InodeId(after), 0, time.epochNanos());
                }
            }
        } while (here.size() == PAGE_FILES);
    }

    /** Records how far everything is copied, so that the next run goes on there. */
    private void record(MirrorQueue waiting, boolean now) {
        ChangePosition reached = waiting.reached();
        boolean due = now || time.monotonicNanos() - recordedNanos >= POSITION_NANOS;
        if (!compares && due && !reached.equals(recorded)) {
            store.commit(ContentsCommand.newBuilder()
                    .setSetMirrorPosition(SetMirrorPosition.newBuilder()
                            .setEpoch(duty.getEpoch())
                            .setPosition(reached))
                    .build());
            recorded = reached;
            recordedNanos = time.monotonicNanos();
        }
    }

    MirrorLag lag() {
        MirrorQueue waiting = queue;
        MirrorLag.Builder lag = waiting == null ? MirrorLag.newBuilder() : waiting.lag(time.epochNanos()).toBuilder();
        return lag.setCompares(compares).setComplete(complete).build();
    }

    @Override
    public void close() {
        log.close();
    }
}
