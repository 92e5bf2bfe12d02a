package io.dbfs.raft;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One client that follows the log. {@link #send} is called by one thread; {@link #refuse} by any. */
final class Follower {
    /** The maximum number of changes in one reply, unless a single log entry has more. */
    private static final int REPLY_CHANGES = 1000;
    /** The maximum number of log entries that are scanned for one reply, because a filter may match none. */
    private static final int REPLY_ENTRIES = 10_000;

    /** After one minute without changes, the position is sent anyway, so that the client's position does not expire. */
    private static final int QUIET_ROUNDS_MAX = 6000;
    /** Five seconds. */
    private static final int ROUNDS_WITHOUT_LOG_MAX = 500;

    private final FollowRequest request;
    private final ServerCallStreamObserver<FollowReply> client;
    private final Set<ChangeKind> kinds = EnumSet.noneOf(ChangeKind.class);
    private Runnable atEnd = () -> {};
    /** The position of the client, which is empty before the first round. */
    private Optional<ChangePosition> position = Optional.empty();

    /** The rounds since this follower was last polled. */
    private int rounds;

    private int roundsWithoutLog;
    /** The rounds since the last reply. */
    private int quietRounds;

    private boolean isCurrent;
    private boolean ended;

    Follower(FollowRequest request, ServerCallStreamObserver<FollowReply> client) {
        this.request = request;
        this.client = client;
        kinds.addAll(request.getKindsList());
    }

    /** Registers a task for the end of the call. The gRPC method must do this before it returns. */
    void onEnd(Runnable task) {
        atEnd = task;
        client.setOnCancelHandler(this::end);
    }

    /**
     * Handles a round in which this replica has no change log. A new replica has yet to receive it from its peers.
     *
     * @param applied the index of the replica's state, or 0 if it has none
     */
    synchronized void missLog(long applied) {
        roundsWithoutLog += rounds;
        rounds = 0;
        if (roundsWithoutLog >= ROUNDS_WITHOUT_LOG_MAX) {
            refuse(applied == 0 ? ChangeLogService.unavailable() : notFinalized());
        }
    }

    private static FsException notFinalized() {
        return new FsException(
                Errno.EOPNOTSUPP,
                "changes are recorded only after the upgrade from the previous release is finalized (dbfs"
                        + " upgrade finalize)");
    }

    /** Counts the rounds that have passed, and returns whether a reply to the client is due. */
    synchronized boolean isDue(int passed) {
        rounds += passed;
        return position.isEmpty()
                || (quietRounds + rounds) * ChangeLogService.ROUND_MILLIS
                        >= Integer.toUnsignedLong(request.getIntervalMillis());
    }

    /** Returns the number of rounds until the client may get something, which is at least one. */
    synchronized long roundsUntilDue() {
        long interval = Integer.toUnsignedLong(request.getIntervalMillis()) / ChangeLogService.ROUND_MILLIS;
        return position.isEmpty() ? 1 : Math.max(1, interval - quietRounds - rounds);
    }

    /** Sends as many new changes as the client accepts, and returns whether anything was sent. */
    synchronized boolean send(ChangeLogReader log) {
        quietRounds += rounds;
        rounds = 0;
        try {
            while (!ended && client.isReady() && sendPart(log)) {
                // The next part.
            }
        } catch (FsException e) {
            end(FollowReply.newBuilder().setRefusal(Refusals.of(e)).setPosition(log.oldest()));
        }
        return quietRounds == 0;
    }

    /** Sends one reply, or returns false if there is nothing to send. */
    private boolean sendPart(ChangeLogReader log) {
        boolean first = position.isEmpty();
        ChangePosition from = position.orElseGet(() -> start(log));
        if (!first && from.getIndex() >= log.newest().getIndex()) {
            return false;
        }
        log.requireKept(from);
        FollowReply.Builder reply = FollowReply.newBuilder();
        long reached = read(log, from.getIndex(), reply);
        boolean wasCurrent = isCurrent;
        isCurrent = reached >= log.newest().getIndex();
        ChangePosition next = from.toBuilder().setIndex(reached).build();
        position = Optional.of(next);
        // Most groups commit all the time without publishing anything: the position goes with the next change.
        boolean hasNews = first || reply.getChangesCount() > 0 || (isCurrent && !wasCurrent);
        if (hasNews || quietRounds >= QUIET_ROUNDS_MAX) {
            quietRounds = 0;
            client.onNext(reply.setPosition(next).setCurrent(isCurrent).build());
        }
        return !isCurrent;
    }

    private ChangePosition start(ChangeLogReader log) {
        if (request.getComplete() && request.hasSinceNanos()) {
            log.requireKeptSince(request.getSinceNanos());
        }
        return switch (request.getStartCase()) {
            case AFTER -> request.getAfter();
            case SINCE_NANOS -> log.at(request.getSinceNanos());
            case OLDEST -> log.oldest();
            case START_NOT_SET -> log.newest();
        };
    }

    private long read(ChangeLogReader log, long after, FollowReply.Builder reply) {
        long[] reached = {log.newest().getIndex()};
        int[] entries = new int[1];
        log.read(after, (index, changes) -> {
            add(changes, reply);
            boolean more = reply.getChangesCount() < REPLY_CHANGES && ++entries[0] < REPLY_ENTRIES;
            if (!more) {
                reached[0] = index;
            }
            return more;
        });
        // A replica that lags behind the client's position has nothing for it yet.
        return Math.max(after, reached[0]);
    }

    private void add(List<Change> changes, FollowReply.Builder reply) {
        if (kinds.isEmpty()) {
            reply.addAllChanges(changes);
            return;
        }
        changes.stream().filter(change -> kinds.contains(change.getKind())).forEach(reply::addChanges);
    }

    /** Ends the stream with a refusal, unless it has ended. */
    void refuse(FsException reason) {
        end(FollowReply.newBuilder().setRefusal(Refusals.of(reason)));
    }

    private void end(FollowReply.Builder last) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            client.onNext(last.build());
            client.onCompleted();
        }
        atEnd.run();
    }

    private void end() {
        synchronized (this) {
            ended = true;
        }
        atEnd.run();
    }
}
