package io.dbfs.services.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.FsException;
import io.dbfs.files.WatchRequest;
import io.dbfs.files.WatchRequest.StartCase;
import io.dbfs.proto.ChangeCursor.Group;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.rpc.leader.LogFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The logs that one client follows, and where it is in each. Clusters that are added later are followed from their beginning. Thread-safe. */
final class WatchedLogs implements AutoCloseable {
    private static final long TICK_SECONDS = 5;
    /** One minute. */
    private static final int CURSOR_TICKS_MAX = 12;

    private final ChangeLogs logs;
    private final BiConsumer<Integer, FollowReply> receiver;
    private final Runnable ticked;
    private final Consumer<RuntimeException> failed;

    @GuardedBy("this")
    private final Map<Integer, LogFollower> followers = new HashMap<>();

    /** Groups of which a reply is on its way. */
    @GuardedBy("this")
    private final Set<Integer> requested = new HashSet<>();

    @GuardedBy("this")
    private final Map<Integer, Group> positions = new HashMap<>();

    @GuardedBy("this")
    private final Set<Integer> current = new HashSet<>();

    /** The number of ticks since the client last received a cursor. */
    @GuardedBy("this")
    private int cursorTicks;

    @GuardedBy("this")
    private @Nullable Future<?> ticks;

    @GuardedBy("this")
    private boolean closed;

    /**
     * @param receiver is given each reply with its group; must not block
     * @param ticked called every few seconds; must not block
     */
    WatchedLogs(
            ChangeLogs logs,
            BiConsumer<Integer, FollowReply> receiver,
            Runnable ticked,
            Consumer<RuntimeException> failed) {
        this.logs = logs;
        this.ticked = ticked;
        this.receiver = receiver;
        this.failed = failed;
    }

    /** Begins to follow. Blocks. */
    void start(WatchRequest request, int uid) {
        Map<Integer, Group> cursor =
                request.getStartCase() == StartCase.CURSOR ? WatchCursor.parse(request.getCursor()) : Map.of();
        long since = request.getStartCase() == StartCase.START_NOT_SET ? logs.nowNanos() : request.getSinceNanos();
        Set<Integer> groups = logs.groups();
        synchronized (this) {
            if (closed) {
                return;
            }
            logs.add(this, uid);
            for (int group : groups) {
                positions.put(group, cursor.getOrDefault(group, begin(group, since)));
                follow(group, start(request, positions.get(group)));
            }
            ticks = logs.timer().scheduleWithFixedDelay(this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static Group begin(int group, long sinceNanos) {
        return Group.newBuilder().setCluster(group).setSinceNanos(sinceNanos).build();
    }

    private static FollowRequest start(WatchRequest request, Group from) {
        if (request.getStartCase() == StartCase.START_NOT_SET) {
            // The end of a cluster's log would skip the writes that it accepts before this request reaches it.
            return from.getCluster() == GroupLogs.NAMES
                    ? FollowRequest.getDefaultInstance()
                    : FollowRequest.newBuilder()
                            .setSinceNanos(from.getSinceNanos())
                            .build();
        }
        FollowRequest.Builder start = FollowRequest.newBuilder();
        return (from.hasPosition()
                        ? start.setAfter(from.getPosition())
                        : start.setSinceNanos(from.getSinceNanos()).setComplete(from.getSinceNanos() > 0))
                .build();
    }

    @GuardedBy("this")
    private void follow(int group, FollowRequest start) {
        LogFollower follower = logs.follow(group, start, new LogFollower.Consumer() {
            @Override
            public void onReply(FollowReply reply) {
                received(group);
                receiver.accept(group, reply);
            }

            @Override
            public void onEnd(FsException reason) {
                failed.accept(reason);
            }

            // Only the namespace decides whether an upgrade is finalized. A new cluster begins its log a moment after
            // it registers.
            @Override
            public boolean expectsLog() {
                return group != GroupLogs.NAMES;
            }
        });
        followers.put(group, follower);
        requested.add(group);
        follower.start();
    }

    private synchronized void received(int group) {
        requested.remove(group);
    }

    private void tick() {
        synchronized (this) {
            cursorTicks++;
            for (int group : logs.groups()) {
                if (!closed && !followers.containsKey(group)) {
                    positions.put(group, begin(group, 0));
                    follow(group, FollowRequest.newBuilder().setOldest(true).build());
                }
            }
        }
        ticked.run();
    }

    /** Asks for a group's next reply, unless that is on its way. */
    synchronized void proceed(int group) {
        LogFollower follower = followers.get(group);
        if (follower != null && requested.add(group)) {
            follower.proceed();
        }
    }

    /** Returns how many changes after a group's position the client already has. */
    synchronized int delivered(int group) {
        return position(group).getDelivered();
    }

    @GuardedBy("this")
    private Group position(int group) {
        return Objects.requireNonNull(positions.get(group));
    }

    /** Records that the client has the first {@code count} changes of a group's next reply. */
    synchronized void reachedPart(int group, FollowReply reply, int count) {
        Group.Builder position = position(group).toBuilder().setDelivered(count);
        if (!position.hasPosition()) {
            // The count must start at the same change even if the oldest part of the log is deleted.
            position.setSinceNanos(reply.getChanges(0).getTimeNanos());
        }
        positions.put(group, position.build());
        current.remove(group);
    }

    /** The client knows everything up to this reply. */
    synchronized void reached(int group, FollowReply reply) {
        positions.put(
                group,
                Group.newBuilder()
                        .setCluster(group)
                        .setPosition(reply.getPosition())
                        .setDelivered(Math.max(0, delivered(group) - reply.getChangesCount()))
                        .build());
        if (reply.getCurrent()) {
            current.add(group);
        } else {
            current.remove(group);
        }
    }

    /** Whether the client had everything from each group at its last reply. */
    synchronized boolean areCurrent() {
        return current.containsAll(followers.keySet());
    }

    /**
     * Whether the client needs a new cursor even without visible changes, because old log positions are eventually
     * deleted.
     */
    synchronized boolean isCursorOld() {
        return cursorTicks >= CURSOR_TICKS_MAX;
    }

    /** Returns the cursor of the client's current position. */
    synchronized String cursor() {
        cursorTicks = 0;
        return WatchCursor.format(positions);
    }

    /** Ends the client's stream. */
    void fail(RuntimeException reason) {
        failed.accept(reason);
    }

    @Override
    public synchronized void close() {
        closed = true;
        logs.remove(this);
        if (ticks != null) {
            ticks.cancel(false);
        }
        followers.values().forEach(LogFollower::close);
    }
}
