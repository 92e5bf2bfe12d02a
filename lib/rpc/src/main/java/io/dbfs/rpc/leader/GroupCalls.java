package io.dbfs.client.connection;

import io.dbfs.client.codec.RemoteCall;
import io.dbfs.client.codec.RouteCalls;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.refusal.NotLeaderRefusal;
import io.dbfs.rpc.Overload;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the leader of a group. When a server does not lead, does not reply or returns EAGAIN, locates the leader again and
 * resends the request, until the deadline. Thread-safe; blocks the caller.
 */
public final class GroupCalls {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCalls.class);
    /** Leader hints followed without backoff. Limited, so that two servers that name each other do not cause a busy loop. */
    private static final int EAGER_HINTS_MAX = 2;

    /** Random extra delay before a probe, as a share of the delay. */
    private static final double JITTER = 0.2;
    /** Reply timeout of a probe. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String group;
    /** "supernode" or "cluster". */
    private final String kind;

    private final LeaderLocator leaders;
    private final Function<String, Channel> channels;
    private final RetryPolicy policy;
    private final Waits waits;
    /** The process that must reply to a probe before the next call to it; empty for none. */
    private volatile String suspect = "";

    /** Clock, sleep and randomness, replaceable in tests, and a count of the requests that were sent again. */
    record Waits(LongSupplier nanoTime, Pause pause, RandomGenerator random, LongAdder retries) {
        Waits(LongSupplier nanoTime, Pause pause, RandomGenerator random) {
            this(nanoTime, pause, random, new LongAdder());
        }
    }

    GroupCalls(
            String group, LeaderLocator leaders, Function<String, Channel> channels, RetryPolicy policy, Waits waits) {
        this.group = group;
        this.kind = group.split(" ", 2)[0];
        this.leaders = leaders;
        this.channels = channels;
        this.policy = policy;
        this.waits = waits;
    }

    /** Deadline of an operation that starts now, by this group's clock. */
    long deadlineNanos() {
        return deadlineNanos(policy.operationTimeout());
    }

    /** Deadline with another timeout. */
    long deadlineNanos(Duration patience) {
        return waits.nanoTime().getAsLong() + patience.toNanos();
    }

    /** Address of the leader, for streams; empty when unknown. */
    String leader(long deadlineNanos) {
        return leaders.locate(deadlineNanos);
    }

    /** The channel to a process of the group. */
    Channel channel(String leader) {
        return channels.apply(leader);
    }

    /** The process at {@code server} does not lead or did not reply. {@code hint} is the leader it named; may be empty. */
    void follow(String server, String hint) {
        leaders.follow(server, hint);
    }

    /** Another request to {@code server} got no reply: probe it before the next call to it. */
    void suspect(String server) {
        suspect = server;
    }

    /** Like {@link #call(RemoteCall, long)}, with the operation timeout as the deadline. */
    public <R> R call(RemoteCall<R> call) {
        return call(call, deadlineNanos());
    }

    /** The same with a timeout that may be shorter. */
    public <R> R call(RemoteCall<R> call, Duration timeout) {
        return call(call, Math.min(deadlineNanos(), deadlineNanos(timeout)));
    }

    /**
     * Sends a request to the leader and returns its reply.
     *
     * @throws FsException the errno of a refusal; ETIMEDOUT after the deadline; EIO when the servers reject the request as
     *     invalid
     */
    <R> R call(RemoteCall<R> call, long deadlineNanos) {
        ThreadOperation operation = ThreadOperation.current();
        try {
            return call(call, deadlineNanos, operation);
        } finally {
            operation.proceed();
        }
    }

    private <R> R call(RemoteCall<R> call, long deadlineNanos, ThreadOperation operation) {
        int hints = 0;
        boolean patient = false;
        for (int attempt = 0; ; attempt++) {
            String leader = leaders.locate(deadlineNanos);
            operation.waitFor(kind, leader.isEmpty() ? "an unknown leader" : leader);
            String lastError;
            if (leader.isEmpty()) {
                lastError = "no leader";
            } else if (isStopped(leader)) {
                leaders.timedOut(leader);
                lastError = "no reply to a probe at " + leader;
            } else {
                try {
                    return attempt(call, leader, deadlineNanos, patient);
                } catch (NotLeaderRefusal refusal) {
                    leaders.follow(leader, refusal.leader());
                    lastError = refusal.getMessage() + " at " + leader;
                    if (!refusal.leader().isEmpty() && hints++ < EAGER_HINTS_MAX) {
                        continue;
                    }
                } catch (FsException refusal) {
                    if (refusal.errno() != Errno.EAGAIN) {
                        throw refusal;
                    }
                    lastError = refusal.getMessage() + " at " + leader;
                } catch (StatusRuntimeException failure) {
                    throwIfPermanent(call.method(), leader, failure);
                    if (!patient && isSlow(leader, failure)) {
                        patient = true;
                        continue;
                    }
                    if (failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                        leaders.timedOut(leader);
                    } else {
                        leaders.failed(leader);
                    }
                    lastError = brief(failure.getStatus()) + " at " + leader;
                }
            }
            waitBefore(attempt, call.method(), lastError, deadlineNanos);
        }
    }

    private <R> R attempt(RemoteCall<R> call, String leader, long deadlineNanos, boolean patient) {
        long left = deadlineNanos - waits.nanoTime().getAsLong();
        // Jitter, so that callers waiting for the same server do not probe it at the same time.
        long probeAfter = (long)
                (policy.probeAfter().toNanos() * (1 + JITTER * waits.random().nextDouble()));
        long limit = patient ? policy.attemptTimeout().toNanos() : probeAfter;
        try {
            return call.send(channels.apply(leader), Math.max(1, Math.min(left, limit)));
        } catch (InterruptedException e) {
            throw interrupted(call.method());
        }
    }

    /** Whether the server is suspected to be down and does not reply to a probe. */
    private boolean isStopped(String server) {
        if (!server.equals(suspect)) {
            return false;
        }
        boolean alive = repliesToProbe(server);
        if (alive) {
            suspect = "";
        }
        return !alive;
    }

    /** Whether the server missed the timeout but replies to a probe: it is slow and gets more time. */
    private boolean isSlow(String server, StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED && repliesToProbe(server);
    }

    /** Any reply counts, even an error. A stopped process or a failed host sends none. */
    private boolean repliesToProbe(String server) {
        try {
            Object unused = RouteCalls.probe().send(channels.apply(server), PROBE_NANOS);
            return true;
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            return code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED;
        } catch (InterruptedException e) {
            throw interrupted("probe of " + server);
        }
    }

    private void throwIfPermanent(String method, String leader, StatusRuntimeException failure) {
        if (Overload.retryMillis(failure).isPresent()) {
            return;
        }
        switch (failure.getStatus().getCode()) {
            case INVALID_ARGUMENT, PERMISSION_DENIED, UNAUTHENTICATED, RESOURCE_EXHAUSTED -> {
                LOG.info("{} to {} of {} failed: {}", method, leader, group, brief(failure.getStatus()));
                throw new FsException(Errno.EIO, group + ": " + brief(failure.getStatus()), failure);
            }
            default -> {
                // Any other failure may be a crash of this server; another may reply.
            }
        }
    }

    private static String brief(Status status) {
        return status.getCode() + " " + TransportFailures.reason(status);
    }

    private void waitBefore(int attempt, String method, String lastError, long deadlineNanos) {
        long left = deadlineNanos - waits.nanoTime().getAsLong();
        long pause = (long) (policy.backoffNanos(attempt) * waits.random().nextDouble());
        if (left <= pause) {
            LOG.info("{} to {} timed out after {} attempts; last: {}", method, group, attempt + 1, lastError);
            throw new FsException(Errno.ETIMEDOUT, method + " to " + group + ": " + lastError);
        }
        waits.retries().increment();
        try {
            waits.pause().nanos(pause);
        } catch (InterruptedException e) {
            throw interrupted(method);
        }
    }

    /** The group's name, for log lines. */
    @Override
    public String toString() {
        return group;
    }

    private FsException interrupted(String method) {
        Thread.currentThread().interrupt();
        return new FsException(Errno.EINTR, method + " to " + group + " was interrupted");
    }
}
