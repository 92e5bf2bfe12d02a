package io.dbfs.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Disconnects a mount from the network and reconnects it. */
final class CutOff implements ClientInterceptor {
    private volatile boolean cut;
    private volatile String denying = "";

    void cut() {
        cut = true;
    }

    /** The server at this address refuses the mount from now on. */
    void denyAt(String address) {
        denying = address;
    }

    void mend() {
        denying = "";
        cut = false;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        if (next.authority().equals(denying)) {
            return failing(call, Status.PERMISSION_DENIED);
        }
        return cut ? failing(call, Status.UNAVAILABLE) : call;
    }

    private static <Q, A> ClientCall<Q, A> failing(ClientCall<Q, A> call, Status status) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                listener.onClose(status.withDescription("cut off by the test"), new Metadata());
            }

            @Override
            public void request(int count) {
                // Replies are dropped.
            }

            @Override
            public void sendMessage(Q message) {
                // Requests are dropped.
            }

            @Override
            public void halfClose() {
                // The call was never started.
            }

            @Override
            public void cancel(String message, Throwable cause) {
                // The call was never started.
            }
        };
    }
}
