package io.dbfs.services;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a method send its response headers early, as a signal to the client. gRPC delays the headers of a call with a
 * single reply, so the method is served as a streaming one, which is identical on the wire.
 */
final class EarlyHeaders {
    private static final Context.Key<Runnable> SEND = Context.key("dbfs-early-headers");

    private EarlyHeaders() {}

    /**
     * The service, whose calls of one method can use {@link #ofCurrentCall}.
     *
     * @param method replaces the service's descriptor of the same name, and so may have other marshallers
     */
    static ServerServiceDefinition allow(BindableService service, MethodDescriptor<?, ?> method) {
        ServerServiceDefinition bound = service.bindService();
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        for (ServerMethodDefinition<?, ?> one : bound.getMethods()) {
            methods.add(
                    one.getMethodDescriptor().getFullMethodName().equals(method.getFullMethodName())
                            ? withHeaders(one, method)
                            : one);
        }
        ServiceDescriptor described = bound.getServiceDescriptor();
        ServiceDescriptor.Builder descriptor =
                ServiceDescriptor.newBuilder(described.getName()).setSchemaDescriptor(described.getSchemaDescriptor());
        methods.forEach(one -> descriptor.addMethod(one.getMethodDescriptor()));
        ServerServiceDefinition.Builder result = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(result::addMethod);
        return result.build();
    }

    /** Sends the headers of the call that begins on this thread. As the call's other methods, one thread at a time may use it. */
    static Runnable ofCurrentCall() {
        return SEND.get();
    }

    @SuppressWarnings("unchecked") // Both describe the same method.
    private static <Q, A> ServerMethodDefinition<Q, A> withHeaders(
            ServerMethodDefinition<Q, A> method, MethodDescriptor<?, ?> described) {
        MethodDescriptor<Q, A> descriptor = ((MethodDescriptor<Q, A>) described)
                .toBuilder().setType(MethodType.BIDI_STREAMING).build();
        return ServerMethodDefinition.create(descriptor, (call, headers) -> {
            Call<Q, A> early = new Call<>(call);
            Context context = Context.current().withValue(SEND, () -> early.sendHeaders(new Metadata()));
            return Contexts.interceptCall(context, early, headers, method.getServerCallHandler());
        });
    }

    /** The stub sends headers before its first reply, whether there were any or not. */
    private static final class Call<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private boolean isSent;

        Call(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void sendHeaders(Metadata headers) {
            if (!isSent) {
                isSent = true;
                super.sendHeaders(headers);
            }
        }
    }
}
