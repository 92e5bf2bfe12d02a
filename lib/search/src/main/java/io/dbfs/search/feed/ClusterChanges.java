package io.dbfs.search.feed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.changes.GroupLogs;
import io.dbfs.rpc.changes.LogFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the change logs of all clusters, and collects which files have changed. Thread-safe. */
final class ClusterChanges implements AutoCloseable {
    /** The index takes one reply at a time: with one for each change it would fall behind a busy cluster. */
    private static final int INTERVAL_MILLIS = 200;

    private final GroupLogs groups;

    @GuardedBy("this")
    private final Map<Integer, LogFollower> followers = new HashMap<>();

    /** One of each cluster at most: the next one is asked for when this is taken. */
    @GuardedBy("this")
    private final Map<Integer, FollowReply> replies = new HashMap<>();

    @GuardedBy("this")
    private @Nullable FsException gap;

    @GuardedBy("this")
    private boolean closed;

    ClusterChanges(GroupLogs groups) {
        this.groups = groups;
    }

    /**
     * Follows clusters that are new.
     *
     * @param start where the index is in each log
     */
    void followAll(Set<Integer> clusters, Positions start) {
        Set<LogFollower> added = new HashSet<>();
        synchronized (this) {
            for (int cluster : clusters) {
                if (cluster != GroupLogs.NAMES && !followers.containsKey(cluster) && !closed) {
                    LogFollower follower = groups.follow(cluster, from(start, cluster), new Consumer(cluster));
                    followers.put(cluster, follower);
                    added.add(follower);
                }
            }
        }
        added.forEach(LogFollower::start);
    }

    private static FollowRequest from(Positions start, int cluster) {
        // Of all kinds: where the index is in the log must include whatever came last.
        FollowRequest.Builder request = FollowRequest.newBuilder().setIntervalMillis(INTERVAL_MILLIS);
        start.of(cluster).ifPresentOrElse(request::setAfter, () -> request.setSinceNanos(start.sinceNanos()));
        return request.build();
    }

    private final class Consumer implements LogFollower.Consumer {
        private final int cluster;

        Consumer(int cluster) {
            this.cluster = cluster;
        }

        @Override
        public void onReply(FollowReply reply) {
            synchronized (ClusterChanges.this) {
                replies.put(cluster, reply);
            }
        }

        @Override
        public void onEnd(FsException reason) {
            synchronized (ClusterChanges.this) {
                if (reason.errno() == Errno.EOPNOTSUPP) {
                    // It is still of the previous release; tried again with the next followAll.
                    followers.remove(cluster);
                    return;
                }
                gap = reason;
            }
        }
    }

    /**
     * Takes what has changed: adds files to {@code changed}, and the positions that are reached with them to {@code reached}.
     *
     * @throws FsException if changes of a cluster are missing: ERANGE, ESTALE
     */
    void take(Set<Long> changed, Map<Integer, ChangePosition> reached) {
        Map<Integer, LogFollower> taken = new HashMap<>();
        synchronized (this) {
            if (gap != null) {
                throw gap;
            }
            replies.forEach((cluster, reply) -> {
                reply.getChangesList().stream().map(Change::getInode).forEach(changed::add);
                reached.put(cluster, reply.getPosition());
                taken.put(cluster, followers.get(cluster));
            });
            replies.clear();
        }
        taken.values().forEach(LogFollower::proceed);
    }

    @Override
    public void close() {
        Set<LogFollower> all;
        synchronized (this) {
            closed = true;
            all = Set.copyOf(followers.values());
        }
        all.forEach(LogFollower::close);
    }
}
