package io.dbfs.search.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.FsException;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Route;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.changes.GroupLogs;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall.Listener;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An index that is closed while servers do not respond must not wait for each of them in turn. */
final class StoppingTest {
    private static final List<String> SERVERS = List.of("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3");

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Channels channels = new Channels(new Servers());
    private final GroupLogs groups = new GroupLogs(() -> SERVERS, channels, timer);
    private boolean respond = true;
    private int unanswered;

    @AfterEach
    void close() {
        timer.shutdownNow();
        channels.close();
    }

    @Test
    void noFurtherNodeIsAsked() {
        groups.refresh();
        respond = false;
        ClusterContents contents = new ClusterContents(groups, channels, () -> 0);

        assertEquals(
                Map.of(),
                contents.read(List.of(Inode.newBuilder().setHomeCluster(1).build())));
        assertEquals(1, unanswered);
    }

    @Test
    void noFurtherSupernodeIsAsked() {
        respond = false;

        assertThrows(FsException.class, groups::refresh);
        assertEquals(1, unanswered);
    }

    /** Returns the routes of one cluster, or stops the process during a call that times out. */
    private final class Servers implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (!respond) {
                unanswered++;
                groups.stop();
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            }
            Route.Builder route = Route.newBuilder().setClusterId(1);
            SERVERS.forEach(address -> route.addNodes(NodeAddress.newBuilder().setAddress(address)));
            A reply = method.parseResponse(GetRoutesReply.newBuilder()
                    .addRoutes(route)
                    .build()
                    .toByteString()
                    .newInput());
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    listener.onMessage(reply);
                    listener.onClose(Status.OK, new Metadata());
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
