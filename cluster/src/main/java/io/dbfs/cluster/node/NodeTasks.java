package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.CopyVerifier;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the work received with heartbeats: copies, deletions, verifications, compactions and chunk audits. The results are
 * reported with the next heartbeat. Thread-safe.
 */
final class NodeTasks {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTasks.class);
    private static final int AUDIT_RETRY_BEATS = 30;

    private final ChunkStore store;
    private final BackgroundParts background;
    private final CopyVerifier verifier;
    private final CopyTasks copies;
    private final Compactor compactor;
    private final GroupCalls leader;
    private final NodeIdentity identity;
    private final HeartbeatReport report;
    private final Executor threads;
    private final Runnable whenDone;
    private final AtomicBoolean dropping = new AtomicBoolean();
    private final AtomicBoolean verifying = new AtomicBoolean();
    private final AtomicBoolean compacting = new AtomicBoolean();
    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicInteger beatsUntilAudit = new AtomicInteger();

    /** The leader requests an audit only once, possibly while the previous one is running. */
    private volatile boolean auditDue;

    /**
     * @param threads run all but the copies; must accept four concurrent tasks
     * @param whenDone called after deletions, to ask for more work
     */
    NodeTasks(
            DiskParts parts,
            CopyTasks copies,
            Compactor compactor,
            GroupCalls leader,
            HeartbeatReport report,
            Executor threads,
            Runnable whenDone) {
        this.store = parts.store();
        this.background = parts.background();
        this.verifier = new CopyVerifier(store, report, background.scrubbed());
        this.copies = copies;
        this.compactor = compactor;
        this.leader = leader;
        this.identity = parts.identity();
        this.report = report;
        this.threads = threads;
        this.whenDone = whenDone;
    }

    /** Number of copies that can start now. */
    int idle() {
        return copies.idle();
    }

    void take(HeartbeatReply work) {
        work.getCopiesList().forEach(copies::begin);
        if (work.getDropsCount() > 0) {
            once(dropping, () -> drop(work.getDropsList()));
        }
        if (work.getVerifyCount() > 0) {
            once(verifying, () -> verify(work));
        }
        if (work.getCompactionsCount() > 0) {
            once(compacting, () -> work.getCompactionsList().forEach(this::compact));
        }
        if (work.getCheckChunks()) {
            beatsUntilAudit.set(0);
            auditDue = true;
        }
        if (auditDue && beatsUntilAudit.decrementAndGet() < 0) {
            once(checking, this::audit);
        }
    }

    /**
     * Logs the first failure of a task as a warning and later ones for debugging; the leader sends the number of failures so far.
     */
    static void logFailure(int before, String work, FsException failure) {
        // EINTR: the node is closing.
        if (before == 0 && failure.errno() != Errno.EINTR) {
            LOG.warn("{}: {}", work, failure.getMessage());
        } else {
            LOG.debug("{} ({} failures): {}", work, before + 1, failure.getMessage());
        }
    }

    /** Skips work of a kind that is still in progress; the leader repeats its requests until the work is reported as done. */
    private void once(AtomicBoolean busy, Runnable work) {
        if (!busy.compareAndSet(false, true)) {
            return;
        }
        threads.execute(() -> {
            try {
                work.run();
            } catch (FsException failure) {
                LOG.warn("background work failed and will be retried: {}", failure.getMessage());
            } finally {
                busy.set(false);
            }
        });
    }

    private void drop(List<Long> chunks) {
        List<ChunkId> ids = chunks.stream().map(ChunkId::new).toList();
        ids.forEach(store::delete);
        background.scrubbed().replaced(ids);
        report.dropped(chunks);
        // Reports the free space and fetches the next deletions.
        whenDone.run();
    }

    private void verify(HeartbeatReply work) {
        verifier.verifyAll(work.getVerifyList(), work.getExpectedMissing(), background.bandwidth()::charge);
    }

    private void compact(CompactTask task) {
        RunningTask.Builder running =
                RunningTask.newBuilder().setKind(TaskKind.TASK_COMPACTION).setInode(task.getInode());
        try {
            background.running().run(running, progress -> compactor.compact(task));
        } catch (FsException failure) {
            logFailure(task.getFailures(), "inode " + task.getInode() + " could not be compacted", failure);
            report.notCompacted(new InodeId(task.getInode()));
        }
    }

    /** Runs a chunk audit, which stays due if it fails. */
    private void audit() {
        auditDue = false;
        try {
            new NodeAudit(identity.nodeId(), store, background, report, leader).run();
        } catch (FsException failure) {
            beatsUntilAudit.set(AUDIT_RETRY_BEATS);
            auditDue = true;
            throw failure;
        }
    }
}
