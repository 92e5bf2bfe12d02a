package io.dbfs.client;

import io.dbfs.common.Errno;
import io.dbfs.common.Refusals;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.Refusal;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicInteger;

/** Drops replies to operations that the server has executed, or makes operations fail. Thread-safe. */
final class LostReplies implements ClientInterceptor {
    private final AtomicInteger executed = new AtomicInteger();
    private volatile int period;
    private volatile boolean once;
    private volatile String refusedMethod = "";
    private volatile Errno refusal = Errno.EIO;

    /** From now on drops every {@code count}th reply to an operation; 0: none. */
    void loseEvery(int count) {
        period = count;
    }

    /** From now on calls of this method fail with {@code errno}, as if the server had refused them; "": none. */
    void refuse(String method, Errno errno) {
        once = false;
        refusal = errno;
        refusedMethod = method;
    }

    /** As {@link #refuse}, for the next call only. */
    void refuseOnce(String method, Errno errno) {
        refuse(method, errno);
        once = true;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        if (!refusedMethod.isEmpty() && method.getFullMethodName().endsWith(refusedMethod)) {
            if (once) {
                refusedMethod = "";
            }
            return replaced(call);
        }
        boolean lose = period > 0
                && method.getFullMethodName().matches(".*/(Execute|ShipJournal|AcquireLease)")
                && executed.incrementAndGet() % period == 0;
        return lose ? lost(call) : call;
    }

    private static <Q, A> ClientCall<Q, A> lost(ClientCall<Q, A> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onMessage(A message) {
                                // Executed, but the reply is lost.
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                super.onClose(Status.UNAVAILABLE.withDescription("reply lost by the test"), trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private <Q, A> ClientCall<Q, A> replaced(ClientCall<Q, A> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void sendMessage(Q message) {
                // The server receives a request without an operation and refuses it.
                @SuppressWarnings("unchecked")
                Q empty = (Q) ContentsOperation.getDefaultInstance();
                super.sendMessage(message instanceof ContentsOperation ? empty : message);
            }

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            @SuppressWarnings("unchecked")
                            public void onMessage(A message) {
                                Refusal refused = Refusals.of(refusal, "refused by the test");
                                super.onMessage((A)
                                        (message instanceof AllocateReply
                                                ? AllocateReply.newBuilder()
                                                        .setRefusal(refused)
                                                        .build()
                                                : ContentsOutcome.newBuilder()
                                                        .setRefusal(refused)
                                                        .build()));
                            }
                        },
                        headers);
            }
        };
    }
}
