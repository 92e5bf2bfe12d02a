package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes JRaft send entries to learners in batches. No commit waits for a learner, but a request and a log sync for each entry would make
 * its cost grow with their number. JRaft has no option for that; it batches when its window of requests is full, so replies are passed on
 * slowly. Thread-safe.
 */
public final class LearnerPace {
    /** Between two replies, and so also how far a learner lags. */
    static final Duration PAUSE = Duration.ofMillis(20);

    /** With fewer voters a learner is the spare copy that an operator promotes, and should miss as little as possible. */
    private static final int VOTERS_MIN = 3;

    /** A learner that gets this much at once is catching up. */
    private static final int BATCH_ENTRIES = 256;

    private static final int BATCH_BYTES = 256 << 10;

    private volatile Set<Endpoint> paced = Set.of();

    /** Sets the group's members. */
    public void membersChanged(List<Member> members) {
        paced = members.stream().filter(Member::votes).count() < VOTERS_MIN
                ? Set.of()
                : members.stream()
                        .filter(member -> !member.votes())
                        .map(learner -> Peers.peer(learner.raftAddress()).getEndpoint())
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** How long the next reply of this peer waits after the reply to this request. */
    Duration pauseAfter(Endpoint peer, Object request) {
        return request instanceof AppendEntriesRequest entries
                        && entries.getEntriesCount() > 0
                        && entries.getEntriesCount() < BATCH_ENTRIES
                        && entries.getData().size() < BATCH_BYTES
                        && paced.contains(peer)
                ? PAUSE
                : Duration.ZERO;
    }
}
