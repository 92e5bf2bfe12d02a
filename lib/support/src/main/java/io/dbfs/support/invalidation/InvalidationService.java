package io.dbfs.support.invalidation;

import io.dbfs.common.Refusals;
import io.dbfs.common.security.Callers;
import io.dbfs.proto.ChangesGrpc;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.WatchReply;
import io.dbfs.proto.WatchRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams invalidations over gRPC. A ping is answered only after this process has confirmed its leadership since receiving it, so
 * that a deposed leader cannot extend leases. No method blocks.
 */
public final class InvalidationService extends ChangesGrpc.ChangesImplBase implements AutoCloseable {
    /**
     * Limits the rate of batched invalidations for inodes that a create, rename or unlink has changed. One message per
     * change would take a third of a busy supernode's time. The limit applies to all mounts together, so the delay
     * grows with their number.
     */
    private static final long BATCHES_PER_SECOND = 200;

    private static final long BATCH_MILLIS_MIN = 5;
    private static final long BATCH_MILLIS_MAX = 250;

    private final InvalidationSubscribers subscribers;
    private final LongFunction<CompletableFuture<Void>> leadership;
    private final Function<Throwable, Refusal> refusals;
    private final LongSupplier nanoTime;
    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * @param leadership by session: completes when this process has confirmed its leadership, and fails if it is not
     *     the leader or the caller may not subscribe for that session
     * @param refusals maps a failure of {@code leadership} to a refusal
     * @param nanoTime a monotonic clock
     */
    public InvalidationService(
            InvalidationSubscribers subscribers,
            LongFunction<CompletableFuture<Void>> leadership,
            Function<Throwable, Refusal> refusals,
            LongSupplier nanoTime) {
        this.subscribers = subscribers;
        this.leadership = leadership;
        this.refusals = refusals;
        this.nanoTime = nanoTime;
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchReply> replies) {
        Stream stream = new Stream((ServerCallStreamObserver<WatchReply>) replies);
        streams.add(stream);
        stream.replies.setOnReadyHandler(stream::ready);
        stream.replies.setOnCancelHandler(stream::end);
        if (closed) {
            stream.close();
        }
        return stream;
    }

    /** Ends all streams and refuses new ones: a stopping server waits for its calls to end. */
    @Override
    public void close() {
        closed = true;
        streams.forEach(Stream::close);
    }

    /** Runs a task when the next batch is due. */
    private void batch(Runnable task) {
        long millis = Math.min(BATCH_MILLIS_MAX, streams.size() * 1_000L / BATCHES_PER_SECOND);
        CompletableFuture.delayedExecutor(Math.max(BATCH_MILLIS_MIN, millis), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    /** One mount's stream. gRPC calls it from one thread at a time. */
    private final class Stream implements StreamObserver<WatchRequest> {
        private final ServerCallStreamObserver<WatchReply> replies;
        private final AtomicBoolean over = new AtomicBoolean();
        private volatile @Nullable InvalidationSubscriber streamSubscriber;

        Stream(ServerCallStreamObserver<WatchReply> replies) {
            this.replies = replies;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
        public void onNext(WatchRequest request) {
            InvalidationSubscriber current = streamSubscriber;
            boolean begins = current == null;
            if (current == null) {
                current = new InvalidationSubscriber(
                        request.getSession(),
                        replies::onNext,
                        replies::isReady,
                        nanoTime,
                        Callers.isLimited(),
                        InvalidationService.this::batch);
                if (request.getReportsCachedInodes()) {
                    current.reportsCachedInodes();
                }
                streamSubscriber = current;
            }
            // Later requests are checked too, because the thread that ended the stream may not have seen the
            // subscriber.
            if (over.get()) {
                return;
            }
            if (begins) {
                // Before leadership is confirmed: changes are sent from now on, and the first reply invalidates
                // everything older.
                subscribers.add(current);
            }
            InvalidationSubscriber subscriber = current;
            subscriber.acknowledged(request.getAcknowledged());
            subscriber.unsubscribeFromNames(request.getUnusedDirectoriesList());
            leadership.apply(request.getSession()).whenComplete((leads, failure) -> {
                if (failure == null) {
                    subscriber.answer(request.getPing());
                } else {
                    refuse(refusals.apply(failure));
                }
            });
        }

        /** Ends the stream with a refusal. */
        private void refuse(Refusal refusal) {
            if (end()) {
                replies.onNext(WatchReply.newBuilder().setRefusal(refusal).build());
                replies.onCompleted();
            }
        }

        void close() {
            refuse(Refusals.notLeader(""));
        }

        private void ready() {
            InvalidationSubscriber subscriber = streamSubscriber;
            if (subscriber != null) {
                subscriber.flush();
            }
        }

        /** Marks the stream as ended; false if it had ended before. Nothing is sent on it afterwards. */
        private boolean end() {
            // The flag is set before the subscriber is read, so a request that creates one later does not use it.
            boolean first = over.compareAndSet(false, true);
            streams.remove(this);
            InvalidationSubscriber subscriber = streamSubscriber;
            if (subscriber != null) {
                subscriber.end();
                subscribers.ended(subscriber);
            }
            return first;
        }

        @Override
        public void onError(Throwable failure) {
            end();
        }

        @Override
        public void onCompleted() {
            if (end()) {
                replies.onCompleted();
            }
        }
    }
}
