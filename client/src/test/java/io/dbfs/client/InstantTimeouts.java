package io.dbfs.client;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.testing.Await;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes requests time out immediately, so that tests of outages need not wait for the operation timeout. Thread-safe. */
final class InstantTimeouts implements ClientInterceptor {
    private final AtomicInteger timeouts = new AtomicInteger();
    private volatile String methods = "";
    private volatile boolean delivers;

    /** From now on, requests for the methods that match this regular expression do not reach the server. */
    void loseRequests(String pattern) {
        delivers = false;
        methods = ".*(" + pattern + ")";
    }

    /** From now on, the server executes these requests, but its replies do not arrive. */
    void loseReplies(String pattern) {
        delivers = true;
        methods = ".*(" + pattern + ")";
    }

    void end() {
        methods = "";
    }

    /** Waits until several more requests have timed out. */
    void awaitRetries() {
        int before = timeouts.get();
        Await.until("the request is repeated", () -> timeouts.get() >= before + 3);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (!method.getFullMethodName().matches(methods)) {
            return next.newCall(method, options);
        }
        if (!delivers) {
            throw timeout();
        }
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q message) {
                var _ = ClientCalls.blockingUnaryCall(next, method, options, message);
                throw timeout();
            }
        };
    }

    private FsException timeout() {
        timeouts.incrementAndGet();
        return new FsException(Errno.ETIMEDOUT, "timed out by the test");
    }
}
