package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measures which followers complete a quorum first. Not thread-safe. */
final class FollowerRace {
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
