package io.dbfs.rpc.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.Channels;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the change log of a group from any available replica, and resumes at another if that one fails. Each reply is
 * delivered once and in order. The next is requested only after the consumer has processed it. Thread-safe.
 */
public final class LogFollower implements AutoCloseable {
    private static final long RETRY_MILLIS = 100;

    private final Channels channels;
    private final Supplier<List<String>> replicas;
    private final ScheduledExecutorService timer;
    private final Consumer consumer;

    @GuardedBy("this")
    private FollowRequest next;

    @GuardedBy("this")
    private int attempts;

    @GuardedBy("this")
    private @Nullable Stream stream;

    @GuardedBy("this")
    private boolean ended;

    /** Receives the log. Its methods are called by one thread at a time, and must not block. */
    public interface Consumer {
        /** The next changes. {@link LogFollower#proceed} asks for further ones. */
        void onReply(FollowReply reply);

        /**
         * The log cannot be followed from there, and the stream has ended.
         *
         * @param reason ESTALE: the position is of another log; ERANGE: the changes after it are gone; EOPNOTSUPP: there is no log yet
         */
        void onEnd(FsException reason);

        /** Whether the group is about to have a log, so that a replica without one is no reason to end. */
        default boolean expectsLog() {
            return false;
        }
    }

    /**
     * @param replicas host:port of the APIs of the group's replicas; asked at each attempt, may be empty for a while
     * @param timer for attempts
     */
    public LogFollower(
            Channels channels,
            Supplier<List<String>> replicas,
            ScheduledExecutorService timer,
            FollowRequest start,
            Consumer consumer) {
        this.channels = channels;
        this.replicas = replicas;
        this.timer = timer;
        this.next = start;
        this.consumer = consumer;
    }

    /** Connects. */
    public synchronized void start() {
        if (ended) {
            return;
        }
        List<String> addresses = replicas.get();
        if (addresses.isEmpty()) {
            retryLater();
            return;
        }
        Stream opened = new Stream();
        stream = opened;
        String address = addresses.get(attempts++ % addresses.size());
        ChangeLogGrpc.newStub(channels.control(address)).follow(next, opened);
    }

    @GuardedBy("this")
    private void retryLater() {
        Future<?> _ = timer.schedule(this::start, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Requests the next reply after the consumer has processed the last one. */
    public synchronized void proceed() {
        if (stream != null) {
            stream.request();
        }
    }

    private void received(Stream from, FollowReply reply) {
        if (Refusals.refused(reply.getRefusal())) {
            refused(from, reply);
            return;
        }
        synchronized (this) {
            if (from != stream) {
                return;
            }
            next = next.toBuilder().setAfter(reply.getPosition()).build();
        }
        consumer.onReply(reply);
    }

    private void refused(Stream from, FollowReply reply) {
        Errno errno = Errno.ofCode(reply.getRefusal().getErrno()).orElse(Errno.EIO);
        boolean logIsPending = errno == Errno.EOPNOTSUPP && consumer.expectsLog();
        if (errno == Errno.EAGAIN || logIsPending || reply.getRefusal().getNotLeader()) {
            from.request();
            return;
        }
        synchronized (this) {
            if (from != stream) {
                return;
            }
            stream = null;
            ended = true;
        }
        consumer.onEnd(new FsException(errno, reply.getRefusal().getMessage()));
    }

    private synchronized void lost(Stream from) {
        if (from == stream && !ended) {
            stream = null;
            retryLater();
        }
    }

    /** Ends the stream. At most one reply that is being delivered still reaches the consumer. */
    @Override
    public synchronized void close() {
        ended = true;
        if (stream != null) {
            stream.cancel();
            stream = null;
        }
    }

    private final class Stream implements ClientResponseObserver<FollowRequest, FollowReply> {
        private @Nullable ClientCallStreamObserver<FollowRequest> call;

        @Override
        public void beforeStart(ClientCallStreamObserver<FollowRequest> started) {
            call = started;
            started.disableAutoRequestWithInitial(1);
        }

        void request() {
            if (call != null) {
                call.request(1);
            }
        }

        void cancel() {
            if (call != null) {
                call.cancel("not followed any more", null);
            }
        }

        @Override
        public void onNext(FollowReply reply) {
            received(this, reply);
        }

        @Override
        public void onError(Throwable failure) {
            lost(this);
        }

        @Override
        public void onCompleted() {
            lost(this);
        }
    }
}
