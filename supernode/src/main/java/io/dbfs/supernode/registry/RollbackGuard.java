package io.dbfs.supernode.registry;

import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.InodeMark;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.supernode.group.SupernodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the namespace is an older copy of itself, such as a disk snapshot, from what the nodes have seen. Thread-safe.
 *
 * <p>A position or an epoch that this state has not issued is recorded in its {@link Timeline}, which suspends deletions. Inode IDs are
 * skipped separately, because they stay small in a system that never goes back: a leader has all reservations of its predecessors when its
 * term starts, so a higher {@link InodeMark} from another leader stems from another copy.
 */
public final class RollbackGuard {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);
    /** Leaves room for the gap that follows a mark. */
    private static final long LAST_INODE_MAX = InodeId.FIRST_IN_SNAPSHOTS - 2 * StateMachine.RESTORE_GAP;

    private final SupernodeState state;
    private long term = -1;
    private long issuer;
    /** Marks of other leaders up to this one are accounted for once {@link #skipped} has completed. */
    private long accountedFor;

    private CompletableFuture<Void> skipped = CompletableFuture.completedFuture(null);

    private CompletableFuture<Void> begun = CompletableFuture.completedFuture(null);

    public RollbackGuard(SupernodeState state) {
        this.state = state;
    }

    /** Called when this process becomes the leader, before it commits anything. */
    public synchronized void begin(long newTerm, long randomIssuer) {
        if (newTerm != term) {
            term = newTerm;
            issuer = randomIssuer;
            accountedFor = lastInode();
            state.setUnrecordedRollback(false);
            begun = beginTerm();
            skipped = CompletableFuture.completedFuture(null);
        }
    }

    private CompletableFuture<Void> beginTerm() {
        return hasTimeline() && lastInode() != 0
                ? state.changeTimeline(Timeline.command(TimelineCommand.Kind.BEGIN_TERM))
                : CompletableFuture.completedFuture(null);
    }

    private boolean hasTimeline() {
        return state.featureLevel() >= FeatureLevel.RELEASE_0_4;
    }

    /** Completes when a rollback that the report reveals is recorded, and no ID that the node has seen can be issued again. */
    synchronized CompletableFuture<Void> check(NodeReport report) {
        if (begun.isCompletedExceptionally()) {
            begun = beginTerm();
        }
        return CompletableFuture.allOf(begun, skipInodes(report.getInodeMark())).thenCompose(done -> witness(report));
    }

    private CompletableFuture<Void> witness(NodeReport report) {
        List<TimelineCommand> witnessed = new ArrayList<>();
        TimelineCommand.Builder seen = Timeline.command(TimelineCommand.Kind.WITNESS);
        witnessed.add(seen.setId(report.getInodeMark().getPosition()).build());
        report.getFigures()
                .getEpochsList()
                .forEach(epoch -> witnessed.add(seen.setEpoch(true).setId(epoch).build()));
        Optional<TimelineCommand> evidence =
                state.readHere(names -> names.timeline().newEvidence(witnessed));
        if (evidence.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (!state.rollback().getSuspected()) {
            LOG.warn(
                    "node {} has seen a newer state of the supernode, so later changes to the namespace are missing; see: dbfs health, dbfs status --lost",
                    report.getNodeName());
        }
        if (!hasTimeline()) {
            state.setUnrecordedRollback(true);
            return CompletableFuture.completedFuture(null);
        }
        return state.changeTimeline(evidence.get().toBuilder()).thenCompose(recorded -> {
            state.setUnrecordedRollback(false);
            return witness(report);
        });
    }

    private synchronized CompletableFuture<Void> skipInodes(InodeMark reported) {
        if (term != state.term()) {
            return CompletableFuture.failedFuture(state.notLeader());
        }
        long last = reported.getLastInode();
        boolean isAhead = reported.getIssuer() != issuer && last > accountedFor && last < LAST_INODE_MAX;
        if (isAhead && state.featureLevel() >= FeatureLevel.RELEASE_0_3) {
            LOG.warn(
                    "another copy of the supernode's metadata has assigned inode numbers up to {}; they are skipped",
                    last);
            accountedFor = last;
            skipped = state.skipInodes(last);
        } else if (skipped.isCompletedExceptionally()) {
            skipped = state.skipInodes(accountedFor);
        }
        return skipped;
    }

    /** Returns the mark for nodes to store. A suspected state withholds its position, so that the newer one can return unsuspected. */
    synchronized InodeMark mark() {
        return InodeMark.newBuilder()
                .setLastInode(lastInode())
                .setIssuer(issuer)
                .setPosition(
                        hasTimeline() && !state.rollback().getSuspected()
                                ? state.readHere(names -> names.timeline().position())
                                : 0)
                .build();
    }

    private long lastInode() {
        return state.readHere(NamesReader::namespace).getLastInode();
    }
}
