package io.dbfs.raft;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.DescribeLogRequest;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.PinReply;
import io.dbfs.proto.PinRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the change log of a group from this replica. One thread reads for all followers, at the pace of each client,
 * so nothing is buffered for a slow one. Thread-safe.
 */
public final class ChangeLogService extends ChangeLogGrpc.ChangeLogImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeLogService.class);
    /** The limit for one replica. Each follower needs a stream. */
    static final int FOLLOWERS_MAX = 1000;

    static final long ROUND_MILLIS = 10;
    /** Three seconds: an election takes less. */
    private static final int LEADERLESS_ROUNDS_MAX = 300;

    /** After a second without changes, polling slows down by this factor, because programs follow the log for days. */
    private static final int ROUNDS_WHEN_QUIET = 20;

    private static final int QUIET_ROUNDS = 100;

    private static final long PIN_MINUTES_MAX = TimeUnit.DAYS.toMinutes(7);
    private static final int PIN_NAME_BYTES_MAX = 64;
    private static final int PINS_MAX = 100;

    private final ReplicatedGroup group;
    private final Replies replies;
    private final Set<Follower> followers = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService reader =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("change-log"));
    /** Used by the reader. */
    private int leaderlessRounds;

    /** The rounds since the last reply to any follower. Used by the reader. */
    private int quietRounds;

    private volatile boolean closed;

    public ChangeLogService(ReplicatedGroup group, Replies replies) {
        this.group = group;
        this.replies = replies;
    }

    @Override
    public void follow(FollowRequest request, StreamObserver<FollowReply> client) {
        Follower follower = new Follower(request, (ServerCallStreamObserver<FollowReply>) client);
        follower.onEnd(() -> followers.remove(follower));
        if (followers.size() >= FOLLOWERS_MAX) {
            follower.refuse(new FsException(
                    Errno.EAGAIN, FOLLOWERS_MAX + " clients are already following this replica; try another one"));
            return;
        }
        synchronized (this) {
            followers.add(follower);
            if (followers.size() == 1) {
                schedule(0);
            }
        }
        if (closed) {
            follower.refuse(unavailable());
        }
    }

    private void schedule(int rounds) {
        if (!closed) {
            Future<?> _ = reader.schedule(() -> round(rounds), rounds * ROUND_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Sends the new changes to each follower, from one shared view. */
    private void round(int rounds) {
        quietRounds = read(rounds) ? 0 : quietRounds + rounds;
        long untilDue =
                followers.stream().mapToLong(Follower::roundsUntilDue).min().orElse(1);
        int next = quietRounds < QUIET_ROUNDS ? (int) Math.min(untilDue, ROUNDS_WHEN_QUIET) : ROUNDS_WHEN_QUIET;
        synchronized (this) {
            // Without followers nothing runs here.
            if (!followers.isEmpty()) {
                schedule(next);
            }
        }
    }

    /**
     * Sends the new changes, and returns whether there were any.
     *
     * @param rounds the number of rounds since the previous call
     */
    private boolean read(int rounds) {
        boolean[] told = new boolean[1];
        leaderlessRounds = group.leadership().leaderRaftAddress().isEmpty() ? leaderlessRounds + rounds : 0;
        if (leaderlessRounds > LEADERLESS_ROUNDS_MAX) {
            // This replica may be partitioned from a group that is still working.
            followers.forEach(follower -> follower.refuse(unavailable()));
            return false;
        }
        List<Follower> due =
                followers.stream().filter(follower -> follower.isDue(rounds)).toList();
        if (due.isEmpty()) {
            return false;
        }
        try (StateView view = group.view(KvStore.NEWEST)) {
            Optional<ChangeLogReader> log = ChangeLogReader.of(view);
            due.forEach(
                    log.isPresent()
                            ? follower -> told[0] |= follower.send(log.get())
                            : follower -> follower.missLog(view.index()));
        } catch (RuntimeException e) {
            // The replica is being replaced, or stops.
            LOG.info("redirecting change log followers to another replica: {}", e.toString());
            followers.forEach(follower -> follower.refuse(unavailable()));
        }
        return told[0];
    }

    static FsException unavailable() {
        return new FsException(Errno.EAGAIN, "this replica is not available; try another one");
    }

    @Override
    public void pin(PinRequest request, StreamObserver<PinReply> client) {
        replies.send(
                "pin",
                CompletableFuture.runAsync(() -> check(request), Runnable::run)
                        .thenCompose(valid -> group.changeLog(
                                ChangeLogCommand.newBuilder().setPin(request).build()))
                        .thenApply(done -> PinReply.getDefaultInstance()),
                PinReply.getDefaultInstance(),
                client);
    }

    private void check(PinRequest request) {
        int nameBytes = request.getNameBytes().size();
        if (nameBytes == 0 || nameBytes > PIN_NAME_BYTES_MAX) {
            throw new FsException(
                    Errno.EINVAL, "name of " + nameBytes + " bytes (expected: 1 to " + PIN_NAME_BYTES_MAX + ")");
        }
        long minutes = Integer.toUnsignedLong(request.getMinutes());
        if (minutes > PIN_MINUTES_MAX) {
            throw new FsException(Errno.EINVAL, "minutes: " + minutes + " (expected: at most " + PIN_MINUTES_MAX + ")");
        }
        if (minutes == 0) {
            return;
        }
        try (StateView view = group.view(KvStore.NEWEST)) {
            ChangeLogReader log =
                    ChangeLogReader.of(view).orElseThrow(() -> new FsException(Errno.EOPNOTSUPP, "no change log yet"));
            log.requireKept(request.getAfter());
            if (log.pins().size() >= PINS_MAX
                    && log.pins().stream().noneMatch(other -> other.getName().equals(request.getName()))) {
                throw new FsException(Errno.EAGAIN, PINS_MAX + " pins already exist");
            }
        }
    }

    @Override
    public void describeLog(DescribeLogRequest request, StreamObserver<DescribeLogReply> client) {
        CompletableFuture<Void> ready =
                request.hasSince() ? group.readBarrier() : CompletableFuture.completedFuture(null);
        replies.send(
                "describe the change log",
                ready.thenApply(passed -> describe(request)),
                DescribeLogReply.getDefaultInstance(),
                client);
    }

    private DescribeLogReply describe(DescribeLogRequest request) {
        DescribeLogReply.Builder reply = DescribeLogReply.newBuilder();
        if (group.featureLevel() == FeatureLevel.FIRST) {
            return reply.build();
        }
        try (StateView view = group.view(KvStore.NEWEST)) {
            ChangeLogReader.of(view).ifPresent(log -> {
                reply.setOldest(log.oldest())
                        .setNewest(log.newest())
                        .setBytes(log.bytes())
                        .setRetention(log.retention())
                        .addAllPins(log.pins());
                if (request.hasSince()) {
                    log.requireKept(request.getSince());
                    reply.setLastChange(log.lastChange(request.getSince().getIndex()));
                }
            });
        }
        return reply.build();
    }

    /** Ends all streams: a stopping server waits for its calls. */
    @Override
    public void close() {
        closed = true;
        reader.shutdownNow();
        followers.forEach(follower -> follower.refuse(unavailable()));
    }
}
