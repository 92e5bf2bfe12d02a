package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes JRaft send entries in batches to the replicas that no commit waits for: learners, and the followers that are not among the
 * fastest that complete a quorum. Each request costs its receiver a sync of the log, however few entries it has. JRaft has no option for
 * this, but it batches when its window of requests is full, so the replies of these replicas are passed on slowly.
 *
 * <p>Commits still need a quorum of disks; only the time at which the others receive an entry changes. When a commit takes several
 * times as long as usual, all followers get their entries at once, and a {@link FollowerRace} chooses again. Thread-safe.
 */
public final class ReplicationPace {
    /** The pause between two replies, which is also the lag of a paced replica. */
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** After this time, the choice of followers is repeated even if no commit was late. */
    static final long CHOICE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A commit is late after this multiple of the usual time. */
    private static final int LATE_FACTOR = 4;

    /** A paused thread wakes up this often at most, to check for late commits. */
    private static final long POLL_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    /** The weight of a commit in the moving average is the inverse of this. */
    private static final int AVERAGED_COMMITS = 16;

    /** With fewer voters a learner is the spare copy that an operator promotes, and should miss as little as possible. */
    private static final int VOTERS_MIN = 3;

    /** A replica that gets this much at once is catching up. */
    private static final int BATCH_ENTRIES = 256;

    private static final int BATCH_BYTES = 256 << 10;

    private final Endpoint self;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private Set<Endpoint> learners = Set.of();

    @GuardedBy("this")
    private Set<Endpoint> followers = Set.of();

    @GuardedBy("this")
    private Set<Endpoint> pacedFollowers = Set.of();

    @GuardedBy("this")
    private @Nullable FollowerRace race;

    /** When the last race began. */
    @GuardedBy("this")
    private long raceNanos;

    @GuardedBy("this")
    private int proposals;

    /** The time since which proposals have been pending without any of them completing. */
    @GuardedBy("this")
    private long waitingNanos;

    @GuardedBy("this")
    private long usualNanos;

    /** @param raftAddress of this replica */
    public ReplicationPace(String raftAddress, LongSupplier nanoTime) {
        this.self = Peers.peer(raftAddress).getEndpoint();
        this.nanoTime = nanoTime;
    }

    /** Sets the group's members. */
    public synchronized void membersChanged(List<Member> members) {
        boolean paces = members.stream().filter(Member::votes).count() >= VOTERS_MIN;
        learners = others(members, member -> paces && !member.votes());
        followers = others(members, member -> paces && member.votes());
        beginRace();
    }

    private Set<Endpoint> others(List<Member> members, Predicate<Member> filter) {
        return members.stream()
                .filter(filter)
                .map(member -> Peers.peer(member.raftAddress()).getEndpoint())
                .filter(endpoint -> !endpoint.equals(self))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Records that the leader has begun to replicate a proposal. */
    public synchronized void proposed() {
        if (proposals++ == 0) {
            waitingNanos = nanoTime.getAsLong();
        }
    }

    /** Records that a proposal was applied or has failed. */
    public synchronized void completed(long tookNanos) {
        proposals--;
        waitingNanos = nanoTime.getAsLong();
        usualNanos += (Math.min(tookNanos, PAUSE_NANOS) - usualNanos) / AVERAGED_COMMITS;
    }

    /** Returns what the receiving thread runs after it has passed on the reply to a request that is sent now. */
    Consumer<Message> afterReply(Endpoint peer, Object request) {
        if (!(request instanceof AppendEntriesRequest entries) || entries.getEntriesCount() == 0) {
            return reply -> {};
        }
        long sentNanos = nanoTime.getAsLong();
        // A replica that is behind may answer quickly, but it would not complete a quorum.
        boolean isCurrent = entries.getPrevLogIndex() + entries.getEntriesCount() > entries.getCommittedIndex();
        boolean isSmall =
                entries.getEntriesCount() < BATCH_ENTRIES && entries.getData().size() < BATCH_BYTES;
        return reply -> {
            if (reply instanceof AppendEntriesResponse response && response.getSuccess()) {
                if (isCurrent) {
                    stored(peer, sentNanos);
                }
                if (isSmall) {
                    pause(peer);
                }
            }
        };
    }

    /** Records that a peer has stored entries that a commit was waiting for. */
    synchronized void stored(Endpoint peer, long sentNanos) {
        long now = nanoTime.getAsLong();
        FollowerRace running = race;
        if (running == null) {
            if (now - raceNanos >= CHOICE_NANOS) {
                beginRace();
            }
        } else if (followers.contains(peer) && sentNanos - raceNanos >= 0) {
            running.replied(peer, now - sentNanos).ifPresent(this::choose);
        }
    }

    private synchronized void choose(Set<Endpoint> winners) {
        // If the quorum is on one host, the other hosts must not lag: they have the only copies that survive it.
        boolean isSpread = !winners.stream().allMatch(this::isLocal);
        pacedFollowers = followers.stream()
                .filter(follower -> !winners.contains(follower) && (isSpread || isLocal(follower)))
                .collect(Collectors.toUnmodifiableSet());
        race = null;
    }

    private boolean isLocal(Endpoint peer) {
        return peer.getIp().equals(self.getIp());
    }

    private synchronized void beginRace() {
        pacedFollowers = Set.of();
        raceNanos = nanoTime.getAsLong();
        race = followers.isEmpty() ? null : new FollowerRace(self.getIp(), (followers.size() + 1) / 2);
    }

    private void pause(Endpoint peer) {
        long endNanos = nanoTime.getAsLong() + PAUSE_NANOS;
        for (long nanos = sleepNanos(peer, endNanos); nanos > 0; nanos = sleepNanos(peer, endNanos)) {
            LockSupport.parkNanos(this, nanos);
        }
    }

    /** Returns how long a peer's receiving thread sleeps before it asks again; 0 ends its pause. */
    synchronized long sleepNanos(Endpoint peer, long endNanos) {
        long now = nanoTime.getAsLong();
        long left = Math.max(0, endNanos - now);
        if (!pacedFollowers.contains(peer)) {
            return learners.contains(peer) ? left : 0;
        }
        long lateAfterNanos = Math.max(POLL_MIN_NANOS, LATE_FACTOR * usualNanos);
        long untilLate = proposals == 0 ? lateAfterNanos : waitingNanos + lateAfterNanos - now;
        if (untilLate <= 0) {
            beginRace();
            return 0;
        }
        return Math.min(left, untilLate);
    }

    /** Measures which followers complete a quorum first. Not thread-safe. */
    static final class FollowerRace {
        /** The replies that a follower needs to be chosen. */
        static final int REPLIES = 4;

        /** A follower on the leader's host fails together with it, so it has to be this many times faster to be preferred. */
        private static final int SAME_HOST_FACTOR = 2;

        private final String leaderHost;
        private final int needed;
        private final Map<Endpoint, Times> times = new HashMap<>();

        private static final class Times {
            int replies;
            long nanos;
        }

        /** @param needed the followers that form a quorum with the leader */
        FollowerRace(String leaderHost, int needed) {
            this.leaderHost = leaderHost;
            this.needed = needed;
        }

        /** Records how long a follower took to store entries. Returns the winners once there are enough. */
        Optional<Set<Endpoint>> replied(Endpoint follower, long nanos) {
            Times its = times.computeIfAbsent(follower, first -> new Times());
            its.replies++;
            its.nanos += nanos;
            if (times.values().stream().filter(each -> each.replies >= REPLIES).count() < needed) {
                return Optional.empty();
            }
            List<Endpoint> ranking = times.entrySet().stream()
                    .filter(entry -> entry.getValue().replies >= REPLIES / 2)
                    .sorted(Comparator.comparingLong(entry -> score(entry.getKey(), entry.getValue())))
                    .map(Map.Entry::getKey)
                    .toList();
            return Optional.of(Set.copyOf(ranking.subList(0, needed)));
        }

        private long score(Endpoint follower, Times its) {
            return its.nanos / its.replies * (follower.getIp().equals(leaderHost) ? SAME_HOST_FACTOR : 1);
        }
    }
}
