package io.dbfs.rpc;

import io.dbfs.common.security.SystemIdentity;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.SocketAddress;

/** Sends the {@link SystemIdentity} with calls of gRPC's own transport, and checks it at the server. Thread-safe. */
final class SystemHeader implements ClientInterceptor, ServerInterceptor {
    private static final Metadata.Key<String> KEY = Metadata.Key.of("dbfs-system-id", Metadata.ASCII_STRING_MARSHALLER);

    private final SystemIdentity system;

    SystemHeader(SystemIdentity system) {
        this.system = system;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        String id = system.id();
        return id.isEmpty()
                ? call
                : new SimpleForwardingClientCall<>(call) {
                    @Override
                    public void start(Listener<A> responses, Metadata headers) {
                        headers.put(KEY, id);
                        super.start(responses, headers);
                    }
                };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String claimed = headers.get(KEY);
        if (claimed == null) {
            return next.startCall(call, headers);
        }
        if (system.isNew()) {
            return refuse(call, Status.UNAVAILABLE.withDescription("the server has not joined a system yet"));
        }
        if (SystemIdentity.conflict(system.id(), claimed)) {
            SocketAddress client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            return refuse(
                    call,
                    Status.FAILED_PRECONDITION.withDescription(
                            system.refuseClient(client, claimed).getMessage()));
        }
        return next.startCall(call, headers);
    }

    private static <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
