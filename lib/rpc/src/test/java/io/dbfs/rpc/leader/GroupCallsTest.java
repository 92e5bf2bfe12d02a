package io.dbfs.rpc.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries of a client when a server does not reply. */
final class GroupCallsTest {
    private static final String PROBE = "Describe";
    private static final String CALL = "GetRoutes";

    private final Server first = new Server();
    private final Server second = new Server();
    private final GroupCalls calls = new GroupCalls(
            "group",
            new FixedLocator(() -> List.of("a:1", "b:1"), System::nanoTime),
            Map.<String, Channel>of("a:1", first, "b:1", second)::get,
            RetryPolicy.of(Duration.ofMinutes(1)),
            new GroupCalls.Waits(System::nanoTime, nanos -> {}, new Random(0)));

    private void call() {
        assertNotNull(calls.call(RegistryGrpc.getGetRoutesMethod(), GetRoutesRequest.getDefaultInstance()));
    }

    @Test
    void aStoppedServerThatOthersFoundSilentIsNotCalled() {
        first.stopped = true;
        calls.suspect("a:1");
        call();
        assertEquals(List.of(PROBE), first.asked);
        assertEquals(List.of(CALL), second.asked);
    }

    @Test
    void aRequestThatIsNoLongerWantedIsNotRetried() {
        first.stopped = true;
        RemoteCall<GetRoutesReply> request =
                RemoteCall.of(RegistryGrpc.getGetRoutesMethod(), GetRoutesRequest.getDefaultInstance());

        assertEquals(Optional.empty(), calls.call(request.onlyWhile(first.asked::isEmpty)));

        assertEquals(CALL, first.asked.get(0));
        assertEquals(List.of(), second.asked);
    }

    @Test
    void aServerThatWasOnlySlowStaysTheLeader() {
        calls.suspect("a:1");
        call();
        call();
        assertEquals(List.of(PROBE, CALL, CALL), first.asked);
        assertEquals(List.of(), second.asked);
    }

    @Test
    void aSuspectThatDoesNotLeadCostsNothing() {
        second.stopped = true;
        calls.suspect("b:1");
        call();
        assertEquals(List.of(CALL), first.asked);
        assertEquals(List.of(), second.asked);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewLeaderOfAClusterIsFoundWhileTheSupernodeIsDownOrHasNoReports(boolean isDown) {
        Server supernode = new Server();
        supernode.reply = GetRoutesReply.newBuilder()
                .addRoutes(Route.newBuilder()
                        .setLeader("a:1")
                        .addNodes(NodeAddress.newBuilder().setAddress("a:1"))
                        .addNodes(NodeAddress.newBuilder().setAddress("b:1")))
                .build()
                .toByteArray();
        GroupCalls cluster = clusterRoutedBy(supernode);
        assertEquals("a:1", cluster.leader(cluster.deadlineNanos()));
        first.stopped = true;
        supernode.stopped = isDown;
        supernode.reply = new byte[0];

        assertNotNull(cluster.call(RegistryGrpc.getGetRoutesMethod(), GetRoutesRequest.getDefaultInstance()));

        assertEquals(List.of(CALL), second.asked);
    }

    @Test
    void aFailureNamesTheClusterAsItsAdministratorDid() {
        Server supernode = new Server();
        supernode.reply = GetRoutesReply.newBuilder()
                .addRoutes(Route.newBuilder().setClusterName("main"))
                .build()
                .toByteArray();
        GroupCalls cluster = clusterRoutedBy(supernode);

        FsException failure = assertThrows(
                FsException.class,
                () -> cluster.call(RegistryGrpc.getGetRoutesMethod(), GetRoutesRequest.getDefaultInstance()));

        assertEquals("dbfs.v1.Registry/GetRoutes to cluster main: no leader", failure.getMessage());
        assertEquals("cluster main", cluster.toString());
    }

    @Test
    void aResponsiveLeaderIsKeptWhenACallerRunsOutOfTime() {
        for (int round = 0; round < 2; round++) {
            first.slow = true;
            callWithoutTime();
            first.slow = false;
            call();
        }

        assertEquals(List.of(), second.asked);
    }

    @Test
    void aLeaderThatOnlyRepliesToProbesIsLeftByCallersWithLittleTime() {
        first.slow = true;
        callWithoutTime();
        callWithoutTime();
        first.asked.clear();

        call();

        assertEquals(List.of(), first.asked);
        assertEquals(List.of(CALL), second.asked);
    }

    /** Returns calls to a cluster whose retries take simulated time. */
    private GroupCalls clusterRoutedBy(Server supernode) {
        AtomicLong now = new AtomicLong();
        GroupCalls.Waits waits = new GroupCalls.Waits(now::get, now::addAndGet, new Random(0));
        RetryPolicy policy = RetryPolicy.of(Duration.ofSeconds(4));
        GroupCalls routes = new GroupCalls(
                "supernode", new FixedLocator(() -> List.of("s:1"), now::get), address -> supernode, policy, waits);
        return new GroupCalls(
                "cluster c1",
                new RouteLocator(new ClusterId(1), true, routes, now::get),
                Map.<String, Channel>of("a:1", first, "b:1", second)::get,
                policy,
                waits);
    }

    private void callWithoutTime() {
        RemoteCall<?> call = RemoteCall.of(RegistryGrpc.getGetRoutesMethod(), GetRoutesRequest.getDefaultInstance());
        assertEquals(
                Errno.ETIMEDOUT,
                assertThrows(FsException.class, () -> calls.call(call, Duration.ZERO))
                        .errno());
    }

    /** Replies to everything with the same message, or lets calls time out while it is stopped. */
    private static final class Server extends Channel {
        private final List<String> asked = new CopyOnWriteArrayList<>();
        private volatile boolean stopped;

        /** Whether only probes get a reply in time. */
        private volatile boolean slow;

        private byte[] reply = {};

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            asked.add(String.valueOf(method.getBareMethodName()));
            return new ClientCall<>() {
                private @Nullable Listener<A> listener;

                @Override
                public void start(Listener<A> responses, Metadata headers) {
                    listener = responses;
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void sendMessage(Q message) {}

                @Override
                public void halfClose() {
                    if (listener != null && (stopped || (slow && !PROBE.equals(method.getBareMethodName())))) {
                        listener.onClose(Status.DEADLINE_EXCEEDED, new Metadata());
                    } else if (listener != null) {
                        listener.onMessage(method.parseResponse(new ByteArrayInputStream(reply)));
                        listener.onClose(Status.OK, new Metadata());
                    }
                }
            };
        }

        @Override
        public String authority() {
            return "test";
        }
    }
}
