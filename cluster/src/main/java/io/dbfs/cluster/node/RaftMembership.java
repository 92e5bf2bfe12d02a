package io.dbfs.cluster.node;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.VoterPolicy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.NodeRecord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the membership changes chosen by {@link VoterPolicy}, one at a time. Not thread-safe. */
final class RaftMembership {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMembership.class);

    private final ContentsGroup group;
    private final Supplier<Optional<VoterPolicy.Change>> next;
    private CompletableFuture<Void> change = CompletableFuture.completedFuture(null);

    /** @param next returns the change that is due, if any */
    RaftMembership(ContentsGroup group, Supplier<Optional<VoterPolicy.Change>> next) {
        this.group = group;
        this.next = next;
    }

    /** Starts the next change if one is due and none is in progress. */
    void tick() {
        if (!group.leads() || !change.isDone()) {
            return;
        }
        Optional<VoterPolicy.Change> due = next.get();
        if (due.isPresent()) {
            begin(due.get());
        } else if (isDrained()
                && group.group().members().stream().filter(Member::votes).count() > 1) {
            // A leader must step down before it can give up its vote.
            LOG.info("this node gives up its vote and is transferring leadership");
            group.group().stepDown();
        }
    }

    /** Whether this node, which leads, is drained or gives up its replica. */
    private boolean isDrained() {
        String self = group.group().leadership().leaderRaftAddress();
        return group.readNow(ContentsView::nodes).stream()
                .anyMatch(node -> (node.getDrained() || node.getRetiring())
                        && node.getRaftAddress().equals(self));
    }

    private void begin(VoterPolicy.Change due) {
        String what = describe(due);
        LOG.info("membership change: {}", what);
        change = made(due).whenComplete((done, failure) -> {
            if (failure != null) {
                Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                if (cause instanceof FsException refusal && refusal.errno() == Errno.EAGAIN) {
                    LOG.info("membership change postponed: {}: {}", what, cause.getMessage());
                } else {
                    LOG.warn("membership change failed and will be retried: {}: {}", what, cause.getMessage());
                }
            }
        });
    }

    private String describe(VoterPolicy.Change due) {
        if (due instanceof VoterPolicy.Change.Put put) {
            return "node " + name(put.member().raftAddress())
                    + (put.member().votes() ? " becomes a voter" : " becomes a learner");
        }
        return "node " + name(((VoterPolicy.Change.Remove) due).raftAddress()) + " is removed";
    }

    private String name(String raftAddress) {
        return group.readNow(ContentsView::nodes).stream()
                .filter(node -> node.getRaftAddress().equals(raftAddress))
                .map(NodeRecord::getName)
                .findFirst()
                .orElse("at " + raftAddress);
    }

    private CompletableFuture<Void> made(VoterPolicy.Change due) {
        if (due instanceof VoterPolicy.Change.Put put) {
            return group.group().addMember(put.member());
        }
        VoterPolicy.Change.Remove remove = (VoterPolicy.Change.Remove) due;
        return group.group().removeMember(remove.raftAddress());
    }
}
