package io.dbfs.search;

import com.google.protobuf.Message;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** A fixture whose test answers calls in place of the network. */
abstract class ScriptedServers {
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    final Channels channels = new Channels(new Interceptor());
    final GroupLogs groups;

    ScriptedServers(List<String> supernodes) {
        groups = new GroupLogs(() -> supernodes, channels, timer);
    }

    /** Returns the reply, or nothing if the server never answers. A {@link StatusRuntimeException} fails the call. */
    abstract Optional<Message.Builder> answer(String server, MethodDescriptor<?, ?> method);

    @AfterEach
    void close() {
        timer.shutdownNow();
        channels.close();
    }

    private final class Interceptor implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return new ClientCall<>() {
                @Override
                public void start(ClientCall.Listener<A> listener, Metadata headers) {
                    try {
                        answer(next.authority(), method).ifPresent(reply -> {
                            listener.onMessage(method.parseResponse(
                                    reply.build().toByteString().newInput()));
                            listener.onClose(Status.OK, new Metadata());
                        });
                    } catch (StatusRuntimeException e) {
                        listener.onClose(e.getStatus(), new Metadata());
                    }
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }
}
