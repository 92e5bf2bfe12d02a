package io.dbfs.search;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.rpc.leader.LogFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the change logs of all clusters, and collects which files have changed. Thread-safe. */
final class ClusterChanges implements AutoCloseable {
    /** A reply for each change would cost a busy cluster more than the change. */
    private static final int INTERVAL_MILLIS = 200;

    /** Once this many files are collected, each cluster adds at most one more reply. */
    private static final int FILES_MAX = 10_000;

    private final GroupLogs groups;

    @GuardedBy("this")
    private final Map<Integer, LogFollower> followers = new HashMap<>();

    @GuardedBy("this")
    private final Set<Long> files = new LinkedHashSet<>();

    /** The log positions that correspond to {@link #files}. */
    @GuardedBy("this")
    private final Map<Integer, ChangePosition> positions = new HashMap<>();

    /** The followers that wait until the files are taken. */
    @GuardedBy("this")
    private final Set<LogFollower> paused = new HashSet<>();

    @GuardedBy("this")
    private long replies;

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
        // Request all kinds of changes, because the position of the index must include the latest one.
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
            LogFollower follower;
            synchronized (ClusterChanges.this) {
                reply.getChangesList().forEach(change -> files.add(change.getInode()));
                positions.put(cluster, reply.getPosition());
                replies++;
                follower = followers.get(cluster);
                if (follower == null) {
                    return;
                }
                if (files.size() >= FILES_MAX) {
                    paused.add(follower);
                    return;
                }
            }
            follower.proceed();
        }

        @Override
        public void onEnd(FsException reason) {
            synchronized (ClusterChanges.this) {
                if (reason.errno() == Errno.EOPNOTSUPP) {
                    // The cluster still runs the previous release. The next followAll tries again.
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
        Set<LogFollower> resumed;
        synchronized (this) {
            if (gap != null) {
                throw gap;
            }
            changed.addAll(files);
            reached.putAll(positions);
            resumed = Set.copyOf(paused);
            files.clear();
            positions.clear();
            paused.clear();
        }
        resumed.forEach(LogFollower::proceed);
    }

    /** The number of replies so far. */
    synchronized long replies() {
        return replies;
    }

    /** Whether no more changes are collected until they are taken. */
    synchronized boolean isFull() {
        return !paused.isEmpty();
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
