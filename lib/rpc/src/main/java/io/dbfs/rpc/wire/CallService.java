package io.dbfs.rpc.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.security.CallerAttributes;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves the unary methods of gRPC services. A method runs on its connection's thread. The thread that completes the call sends
 * the reply without waiting for the client, since it may be the one that applies the log. Thread-safe.
 */
public final class CallService implements WireService {
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();

    public CallService(Collection<ServerServiceDefinition> services) {
        for (ServerServiceDefinition service : services) {
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                if (method.getMethodDescriptor().getType() == MethodType.UNARY) {
                    methods.put(method.getMethodDescriptor().getFullMethodName(), method);
                }
            }
        }
    }

    @Override
    public WireKind kind() {
        return WireKind.CALLS;
    }

    @Override
    public Exchanges open(WireConnection connection) {
        return new Calls(connection);
    }

    /** The calls of one connection, one at a time. */
    private final class Calls implements Exchanges {
        private final WireConnection connection;
        private final Attributes caller;
        private volatile @Nullable UnaryServerCall<?, ?> last;

        Calls(WireConnection connection) {
            this.connection = connection;
            this.caller = CallerAttributes.with(
                    CallerAttributes.of(connection.peer(), connection.remoteAddress()), connection.localUser());
        }

        @Override
        public void receive(byte[] header) throws IOException {
            UnaryServerCall<?, ?> before = last;
            if (before != null && !before.hasEnded()) {
                throw new IOException("a call arrived before the previous one was answered");
            }
            String name = CallMessages.methodOf(header);
            ServerMethodDefinition<?, ?> method = methods.get(name);
            byte[] request = connection.receivePayload();
            if (method == null) {
                Status unknown = Status.UNIMPLEMENTED.withDescription("method " + name);
                connection.reply(CallMessages.replyHeader(unknown), ByteBuffer.allocate(0));
            } else {
                begin(method, request);
            }
        }

        private <Q, A> void begin(ServerMethodDefinition<Q, A> method, byte[] request) {
            UnaryServerCall<Q, A> call = new UnaryServerCall<>(method.getMethodDescriptor(), connection, caller);
            last = call;
            start(method, call, request);
        }

        @Override
        public void ended() {
            UnaryServerCall<?, ?> current = last;
            if (current != null) {
                current.connectionEnded();
            }
        }
    }

    private static <Q, A> void start(ServerMethodDefinition<Q, A> method, UnaryServerCall<Q, A> call, byte[] request) {
        Q message;
        long operation = CallMessages.operationOf(request);
        try {
            message =
                    CallMessages.decodeRequest(method.getMethodDescriptor().getRequestMarshaller(), request, operation);
        } catch (InvalidProtocolBufferException e) {
            call.close(Status.INVALID_ARGUMENT.withDescription(e.getMessage()), new Metadata());
            return;
        }
        CurrentOperation.run(operation, () -> {
            ServerCall.Listener<Q> listener = method.getServerCallHandler().startCall(call, new Metadata());
            call.begin(listener, message);
        });
    }
}
