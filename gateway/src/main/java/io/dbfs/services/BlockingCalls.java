package io.dbfs.services;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the handlers of a service, which block, on threads of their own: a server's other services never block. A handler that fails ends
 * its call.
 */
record BlockingCalls(Executor threads) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Call<Q, A> once = new Call<>(call);
        // The events of one call stay in order.
        Executor order = MoreExecutors.newSequentialExecutor(threads);
        return new SimpleForwardingServerCallListener<>(next.startCall(once, headers)) {
            @Override
            public void onMessage(Q message) {
                once.handle(order, () -> super.onMessage(message));
            }

            @Override
            public void onHalfClose() {
                once.handle(order, super::onHalfClose);
            }

            @Override
            public void onCancel() {
                once.handle(order, super::onCancel);
            }

            @Override
            public void onComplete() {
                once.handle(order, super::onComplete);
            }

            @Override
            public void onReady() {
                once.handle(order, super::onReady);
            }
        };
    }

    /** A call that is closed exactly once, by its handler or after the handler has failed. */
    private static final class Call<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final AtomicBoolean closed = new AtomicBoolean();

        Call(ServerCall<Q, A> call) {
            super(call);
        }

        /** gRPC does not see failures on other threads: the client would wait for ever. */
        void handle(Executor order, Runnable event) {
            try {
                order.execute(() -> {
                    try {
                        event.run();
                    } catch (RuntimeException e) {
                        StatusRuntimeException failure = Failures.of(e);
                        close(failure.getStatus(), Objects.requireNonNullElseGet(failure.getTrailers(), Metadata::new));
                    } catch (Error e) {
                        close(Status.INTERNAL.withDescription(e.toString()), new Metadata());
                        throw e;
                    }
                });
            } catch (RejectedExecutionException e) {
                close(Status.UNAVAILABLE.withDescription("the gateway is stopping"), new Metadata());
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (closed.compareAndSet(false, true)) {
                super.close(status, trailers);
            }
        }
    }
}
