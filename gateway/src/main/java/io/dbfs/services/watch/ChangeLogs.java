package io.dbfs.services.watch;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.concurrent.FairShares;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.rpc.leader.LogFollower;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The change logs of a system: that of the namespace and one of each cluster. Thread-safe. */
public final class ChangeLogs implements AutoCloseable {
    /** Each client follows every log and caches several thousand paths. */
    static final int CLIENTS_MAX = 200;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** An estimate for one rename or removal in a {@link LaterNameChanges}. */
    private static final int LATER_CHANGE_BYTES = 400;

    /** The later name changes of all watches together use at most 25 % of the heap. */
    private final Semaphore laterChangesCapacity =
            new Semaphore((int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 4 / LATER_CHANGE_BYTES));

    private final WatchCaches caches = WatchCaches.forHeap(Runtime.getRuntime().maxMemory());
    private final NamespaceLog namespace;
    private final LongSupplier wallNanos;
    private final Channels channels;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2, DaemonThreads.factory("watch"));
    private final GroupLogs logs;
    private final FairShares<Integer> shares = new FairShares<>("watches on this gateway", CLIENTS_MAX);
    /** The uid of each client. */
    private final Map<WatchedLogs, Integer> clients = new ConcurrentHashMap<>();

    /**
     * @param supernodes returns host:port of each known supernode process
     * @param channels closed with this object
     * @param wallNanos nanoseconds since the epoch
     */
    public ChangeLogs(Supplier<List<String>> supernodes, Channels channels, LongSupplier wallNanos) {
        this.channels = channels;
        this.wallNanos = wallNanos;
        logs = new GroupLogs(supernodes, channels, timer);
        namespace = new NamespaceLog(
                logs, new SystemGroups(supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode());
    }

    NamespaceLog namespace() {
        return namespace;
    }

    Semaphore laterChangesCapacity() {
        return laterChangesCapacity;
    }

    WatchCaches caches() {
        return caches;
    }

    long nowNanos() {
        return wallNanos.getAsLong();
    }

    /** Returns the timer for the periodic work of watches. */
    ScheduledExecutorService timer() {
        return timer;
    }

    /** As {@link GroupLogs#groups}. */
    Set<Integer> groups() {
        return logs.groups();
    }

    /** Follows one of the groups that {@link #groups} returned. */
    LogFollower follow(int group, FollowRequest start, LogFollower.Consumer consumer) {
        return logs.follow(group, start, consumer);
    }

    /**
     * Counts a client until {@link #remove}.
     *
     * @throws FsException EAGAIN if the user has too many watches on this gateway
     */
    void add(WatchedLogs followed, int uid) {
        shares.acquire(uid);
        clients.put(followed, uid);
    }

    void remove(WatchedLogs followed) {
        Integer uid = clients.remove(followed);
        if (uid != null) {
            shares.release(uid);
        }
    }

    /** Closes all streams, because a stopping server waits for its calls. Clients resume at another gateway. */
    public void endStreams() {
        clients.keySet()
                .forEach(followed ->
                        followed.fail(new FsException(Errno.ENOTCONN, "this gateway is stopping; try another one")));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.close();
    }
}
