package io.dbfs.search.feed;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Refusal;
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
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An exact count needs the leader's last change, and must not wait for the replicas that are listed before the leader. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FreshnessTest {
    private static final String SUSPENDED = "127.0.0.1:1";
    private static final String STOPPED = "127.0.0.1:2";
    private static final String FOLLOWER = "127.0.0.1:3";
    private static final String LEADER = "127.0.0.1:4";
    private static final long LAST_CHANGE = 7;

    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Channels channels = new Channels(new Replicas());
    private final GroupLogs groups =
            new GroupLogs(() -> List.of(SUSPENDED, STOPPED, FOLLOWER, LEADER), channels, timer);

    @AfterEach
    void close() {
        timer.shutdownNow();
        channels.close();
    }

    @Test
    void anIndexWithTheLastChangeOfTheLeaderIsFresh() throws Exception {
        assertTrue(isFreshAt(LAST_CHANGE));
    }

    @Test
    void anIndexBehindTheLeaderIsNotFresh() throws Exception {
        assertFalse(isFreshAt(LAST_CHANGE - 1));
    }

    private boolean isFreshAt(long index) throws Exception {
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(index, groups)) {
            return new Freshness(groups, channels, () -> 0).awaitAvailable(feed, System.nanoTime(), false);
        }
    }

    /** Answers in place of the network. The suspended replica never answers a request for its log. */
    private static final class Replicas implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            String replica = next.authority();
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    if ("GetRoutes".equals(method.getBareMethodName())) {
                        reply(listener, GetRoutesReply.newBuilder());
                    } else if (replica.equals(LEADER)) {
                        reply(listener, DescribeLogReply.newBuilder().setLastChange(LAST_CHANGE));
                    } else if (replica.equals(FOLLOWER)) {
                        reply(
                                listener,
                                DescribeLogReply.newBuilder()
                                        .setRefusal(Refusal.newBuilder().setNotLeader(true)));
                    } else if (replica.equals(STOPPED)) {
                        listener.onClose(Status.UNAVAILABLE, new Metadata());
                    }
                }

                private void reply(Listener<A> listener, Message.Builder reply) {
                    listener.onMessage(
                            method.parseResponse(reply.build().toByteString().newInput()));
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
