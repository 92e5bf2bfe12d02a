package io.dbfs.rpc;

import io.dbfs.common.log.CurrentOperation;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.nio.ByteBuffer;

/** Sends the id of the {@link CurrentOperation} with calls of gRPC's own transport, and restores it at the server. Thread-safe. */
final class OperationHeader implements ClientInterceptor, ServerInterceptor {
    private static final Metadata.Key<byte[]> KEY =
            Metadata.Key.of("dbfs-operation-bin", Metadata.BINARY_BYTE_MARSHALLER);

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        long operation = CurrentOperation.id();
        return operation == CurrentOperation.NONE
                ? call
                : new SimpleForwardingClientCall<>(call) {
                    @Override
                    public void start(Listener<A> responses, Metadata headers) {
                        headers.put(
                                KEY,
                                ByteBuffer.allocate(Long.BYTES)
                                        .putLong(operation)
                                        .array());
                        super.start(responses, headers);
                    }
                };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        byte[] sent = headers.get(KEY);
        if (sent == null || sent.length != Long.BYTES) {
            return next.startCall(call, headers);
        }
        long operation = ByteBuffer.wrap(sent).getLong();
        long before = CurrentOperation.set(operation);
        try {
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                // Runs the method of a unary call.
                @Override
                public void onHalfClose() {
                    CurrentOperation.run(operation, super::onHalfClose);
                }
            };
        } finally {
            var _ = CurrentOperation.set(before);
        }
    }
}
