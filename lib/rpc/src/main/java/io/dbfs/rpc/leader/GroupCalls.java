package io.dbfs.rpc.leader;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NotLeaderRefusal;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.rpc.Overload;
import io.dbfs.rpc.TransportFailures;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the leader of a group. When a server does not lead, does not reply or returns EAGAIN, locates the leader again and
 * resends the request, until the deadline. {@link #callOnce} is for callers that repeat their requests themselves. Thread-safe; blocks the caller.
 */
public final class GroupCalls {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCalls.class);
    /** Leader hints followed without backoff. Limited, so that two servers that name each other do not cause a busy loop. */
    private static final int EAGER_HINTS_MAX = 2;

    /** Processes that a call without retries visits from one candidate by following hints. */
    private static final int HOPS_MAX = 4;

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

    /** The process that replied to a probe, but not to the last call before that call's deadline; empty for none. */
    private volatile String overdue = "";

    /** Clock, sleep and randomness, replaceable in tests; the calling thread's observer; and a count of the requests that were sent again. */
    public record Waits(
            LongSupplier nanoTime,
            Pause pause,
            RandomGenerator random,
            Supplier<WaitObserver> observer,
            LongAdder retries) {
        public Waits(LongSupplier nanoTime, Pause pause, RandomGenerator random) {
            this(nanoTime, pause, random, () -> WaitObserver.NONE, new LongAdder());
        }

        /** Waits in real time. */
        static Waits real(Supplier<WaitObserver> observer) {
            // ThreadLocalRandom must be looked up on the thread that uses it.
            return new Waits(
                    System::nanoTime,
                    TimeUnit.NANOSECONDS::sleep,
                    () -> ThreadLocalRandom.current().nextLong(),
                    observer,
                    new LongAdder());
        }
    }

    public GroupCalls(
            String group, LeaderLocator leaders, Function<String, Channel> channels, RetryPolicy policy, Waits waits) {
        this.group = group;
        this.kind = group.split(" ", 2)[0];
        this.leaders = leaders;
        this.channels = channels;
        this.policy = policy;
        this.waits = waits;
    }

    /**
     * Calls to a group whose leader is among the processes that a function names.
     *
     * @param candidates is given the cached leader, which may be empty, and returns the processes to try in order
     * @param timeout the operation timeout
     */
    public static GroupCalls among(
            String group,
            Function<String, Collection<String>> candidates,
            Function<String, Channel> channels,
            Duration timeout) {
        return new GroupCalls(
                group,
                new CandidateLocator(candidates),
                channels,
                RetryPolicy.of(timeout),
                Waits.real(() -> WaitObserver.NONE));
    }

    /** Deadline of an operation that starts now, by this group's clock. */
    public long deadlineNanos() {
        return deadlineNanos(policy.operationTimeout());
    }

    /** Deadline with another timeout. */
    public long deadlineNanos(Duration maxWait) {
        return waits.nanoTime().getAsLong() + maxWait.toNanos();
    }

    /** Address of the leader, for streams; empty when unknown. */
    public String leader(long deadlineNanos) {
        return leaders.locate(deadlineNanos);
    }

    /** The channel to a process of the group. */
    public Channel channel(String leader) {
        return channels.apply(leader);
    }

    /** The process at {@code server} does not lead or did not reply. {@code hint} is the leader it named; may be empty. */
    public void follow(String server, String hint) {
        leaders.follow(server, hint);
    }

    /** Another request to {@code server} got no reply: probe it before the next call to it. */
    public void suspect(String server) {
        suspect = server;
    }

    /** Like {@link #call(RemoteCall, long)}, with the deadline of the calling thread's operation. */
    public <R> R call(RemoteCall<R> call) {
        return deadline().call(toString(), left -> call(call, deadlineNanos(left)));
    }

    /** Returns the deadline of the calling thread's operation. */
    public CallDeadline deadline() {
        return waits.observer().get().deadline(policy.operationTimeout(), waits.nanoTime());
    }

    /** Calls the leader for a reply that needs no conversion. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(RemoteCall.of(method, request));
    }

    /** Calls the leader with a timeout that may be shorter. */
    public <R> R call(RemoteCall<R> call, Duration timeout) {
        return call(call, Math.min(deadlineNanos(), deadlineNanos(timeout)));
    }

    /**
     * Sends a request to the leader and returns its reply.
     *
     * @throws FsException the errno of a refusal; ETIMEDOUT after the deadline; EIO when the servers reject the request as
     *     invalid
     */
    public <R> R call(RemoteCall<R> call, long deadlineNanos) {
        WaitObserver operation = waits.observer().get();
        try {
            return call(call, deadlineNanos, operation);
        } finally {
            operation.proceed();
        }
    }

    private <R> R call(RemoteCall<R> call, long deadlineNanos, WaitObserver operation) {
        int hints = 0;
        String slow = "";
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
                boolean extendsTimeout = leader.equals(slow);
                try {
                    R reply = attempt(call, leader, deadlineNanos, extendsTimeout);
                    overdue = "";
                    return reply;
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
                    if (!extendsTimeout && isSlow(leader, failure)) {
                        slow = leader;
                        continue;
                    }
                    if (failure.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                        leaders.failed(leader);
                    } else if (extendsTimeout
                            && waits.nanoTime().getAsLong() - deadlineNanos >= 0
                            && !leader.equals(overdue)) {
                        // The attempt may have been too short for any server, so the next call tries this one again.
                        overdue = leader;
                    } else {
                        leaders.timedOut(leader);
                    }
                    lastError = brief(failure.getStatus()) + " at " + leader;
                }
            }
            waitBefore(attempt, call.method(), lastError, deadlineNanos);
        }
    }

    /** Like {@link #callOnce(RemoteCall, Misses)}; fails with EIO if no leader was found or it did not reply. */
    public <Q, A> A callOnce(MethodDescriptor<Q, A> method, Q request) {
        return callOnce(RemoteCall.of(method, request), new LastMiss(toString()));
    }

    /**
     * Tries each candidate for the leader once and follows its hints, without backoff. Each request has the operation timeout.
     *
     * @throws FsException the leader's refusal, EAGAIN included; the failure of {@code misses} if no leader replied
     */
    public <R> R callOnce(RemoteCall<R> call, Misses misses) {
        for (String candidate : leaders.candidates(deadlineNanos())) {
            String server = candidate;
            for (int hop = 1; ; hop++) {
                try {
                    R reply = call.send(
                            channels.apply(server), policy.operationTimeout().toNanos());
                    leaders.found(server);
                    return reply;
                } catch (NotLeaderRefusal refusal) {
                    if (hop < HOPS_MAX
                            && !refusal.leader().isEmpty()
                            && !refusal.leader().equals(server)) {
                        server = refusal.leader();
                        leaders.found(server);
                        continue;
                    }
                    misses.withoutLeader(candidate);
                } catch (StatusRuntimeException failure) {
                    misses.failed(server, failure.getStatus());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    misses.failed(server, Status.CANCELLED.withDescription("interrupted"));
                }
                leaders.failed(server);
                break;
            }
        }
        throw misses.failure();
    }

    private <R> R attempt(RemoteCall<R> call, String leader, long deadlineNanos, boolean extendsTimeout) {
        long left = deadlineNanos - waits.nanoTime().getAsLong();
        // Jitter, so that callers waiting for the same server do not probe it at the same time.
        long probeAfter = (long)
                (policy.probeAfter().toNanos() * (1 + JITTER * waits.random().nextDouble()));
        long limit = extendsTimeout ? policy.attemptTimeout().toNanos() : probeAfter;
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
            var _ = RemoteCall.probe().send(channels.apply(server), PROBE_NANOS);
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
                LOG.info("{} to {} of {} failed: {}", method, leader, this, brief(failure.getStatus()));
                throw new FsException(Errno.EIO, this + ": " + brief(failure.getStatus()), failure);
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
            LOG.info("{} to {} timed out after {} attempts; last: {}", method, this, attempt + 1, lastError);
            throw new FsException(Errno.ETIMEDOUT, method + " to " + this + ": " + lastError);
        }
        waits.retries().increment();
        try {
            waits.pause().nanos(pause);
        } catch (InterruptedException e) {
            throw interrupted(method);
        }
    }

    /** The group's name, for messages. A cluster has only its ID until the supernode has replied. */
    @Override
    public String toString() {
        return leaders.name().orElse(group);
    }

    private FsException interrupted(String method) {
        Thread.currentThread().interrupt();
        return new FsException(Errno.EINTR, method + " to " + this + " was interrupted");
    }
}
