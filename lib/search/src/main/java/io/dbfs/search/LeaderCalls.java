package io.dbfs.search;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.dbfs.common.Refusals;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends requests to the leaders of groups without blocking, so that several groups can be asked at once. Thread-safe. */
final class LeaderCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCalls.class);
    private static final Executor RETRY = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final GroupLogs groups;
    private final Channels channels;
    private final LongSupplier nanoTime;

    LeaderCalls(GroupLogs groups, Channels channels, LongSupplier nanoTime) {
        this.groups = groups;
        this.channels = channels;
        this.nanoTime = nanoTime;
    }

    /**
     * Starts a call, which the caller must close.
     *
     * @param deadlineNanos no attempt begins after this time
     * @param attemptNanos the timeout of each attempt
     */
    <Q, A> Call<Q, A> start(
            int group, MethodDescriptor<Q, A> method, Q request, long deadlineNanos, long attemptNanos) {
        Call<Q, A> call = new Call<>(group, method, request, deadlineNanos, attemptNanos);
        call.attempt();
        return call;
    }

    /** Each attempt asks all replicas at once, so that a suspended follower causes no delay. */
    final class Call<Q, A> implements AutoCloseable {
        private final int group;
        private final MethodDescriptor<Q, A> method;
        private final Q request;
        private final long deadlineNanos;
        private final long attemptNanos;
        private final CompletableFuture<Optional<A>> result = new CompletableFuture<>();
        private volatile long attemptEndedNanos;

        private Call(int group, MethodDescriptor<Q, A> method, Q request, long deadlineNanos, long attemptNanos) {
            this.group = group;
            this.method = method;
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.attemptNanos = attemptNanos;
        }

        /** Returns the leader's reply, or nothing if no leader has answered in time. */
        Optional<A> await() throws InterruptedException {
            try {
                return result.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("cannot send " + method.getBareMethodName(), e.getCause());
            }
        }

        /** For a call that no leader has answered, returns when it gave up. */
        long lastAttemptEndedNanos() {
            return attemptEndedNanos;
        }

        /** Prevents further attempts. */
        @Override
        public void close() {
            result.complete(Optional.empty());
        }

        private void attempt() {
            attemptEndedNanos = nanoTime.getAsLong();
            if (result.isDone() || attemptEndedNanos - deadlineNanos >= 0) {
                close();
                return;
            }
            List<String> replicas = groups.replicas(group);
            if (replicas.isEmpty()) {
                RETRY.execute(this::attempt);
                return;
            }
            AtomicInteger pending = new AtomicInteger(replicas.size());
            try {
                replicas.forEach(replica -> Futures.addCallback(send(replica), callback(pending), Runnable::run));
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        }

        private ListenableFuture<A> send(String replica) {
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(attemptNanos, TimeUnit.NANOSECONDS);
            return ClientCalls.futureUnaryCall(channels.calls(replica).newCall(method, options), request);
        }

        private FutureCallback<A> callback(AtomicInteger pending) {
            return new FutureCallback<>() {
                @Override
                public void onSuccess(@Nullable A reply) {
                    if (reply == null || Refusals.refused(Refusals.in(reply))) {
                        retryAfterLast(pending);
                    } else {
                        result.complete(Optional.of(reply));
                    }
                }

                @Override
                public void onFailure(Throwable failure) {
                    LOG.debug("a replica of group {} has not answered: {}", group, failure.getMessage());
                    retryAfterLast(pending);
                }
            };
        }

        private void retryAfterLast(AtomicInteger pending) {
            if (pending.decrementAndGet() == 0) {
                RETRY.execute(this::attempt);
            }
        }
    }
}
