package io.dbfs.rpc;

import io.dbfs.common.metrics.CallTimes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Measures unary calls to other processes by method. Failures are those of the transport: refusals travel in replies. Streams last as long
 * as their clients and are left out. Thread-safe.
 */
final class CallTimer implements ClientInterceptor {
    private final CallTimes times;

    CallTimer(CallTimes times) {
        this.times = times;
    }

    private static @Nullable String failure(Status status) {
        return status.isOk() ? null : status.getCode().name();
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        return method.getType() == MethodType.UNARY ? new Sent<>(call, times.of(method.getFullMethodName())) : call;
    }

    private final class Sent<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final CallTimes.Call measured;

        Sent(ClientCall<Q, A> call, CallTimes.Call measured) {
            super(call);
            this.measured = measured;
        }

        @Override
        public void start(Listener<A> responses, Metadata headers) {
            long began = times.now();
            super.start(
                    new SimpleForwardingClientCallListener<>(responses) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            measured.ended(began, failure(status));
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }
    }
}
