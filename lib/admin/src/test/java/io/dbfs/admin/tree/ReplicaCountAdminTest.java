package io.dbfs.admin.tree;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.admin.connection.FailureCauses;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListNodesReply;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The hosts that count for a number of replicas, while the supernode has not yet received the cluster's next report. */
class ReplicaCountAdminTest {
    private static final String TWO_HOSTS =
            "3 replicas need 3 hosts, but cluster main has nodes on 2 hosts; add hosts with dbfs join first";

    private final ClusterStatus.Builder reported =
            ClusterStatus.newBuilder().setClusterId(1).setName("main").setReplicas(2);
    private final ListNodesReply.Builder listed = ListNodesReply.newBuilder();
    private Server server;
    private SystemAccess access;

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Supernode())
                .addService(new ClusterLeader())
                .build()
                .start();
        String address = "127.0.0.1:" + server.getPort();
        reported.setLeader(address);
        for (String host : List.of("a", "b", "c")) {
            reported.addNodes(NodeStatus.newBuilder().setHost(host).setHealth(Health.HEALTHY));
            listed.addNodes(ListedNode.newBuilder().setHost(host).setHealth(Health.HEALTHY));
        }
        access = new SystemAccess(
                List.of(address), Duration.ofMinutes(1), TransportSecurity.off(), FailureCauses.NONE, null);
    }

    @AfterEach
    void stop() {
        access.close();
        server.shutdownNow();
    }

    @Test
    void aHostCountsAsSoonAsItsDrainIsCancelled() {
        reported.getNodesBuilder(1).setDrains(true);

        assertDoesNotThrow(this::requireThreeHosts);
    }

    @Test
    void aHostCountsAsSoonAsItHasJoined() {
        reported.removeNodes(2);

        assertDoesNotThrow(this::requireThreeHosts);
    }

    @Test
    void aHostNoLongerCountsAsSoonAsItIsDrained() {
        listed.getNodesBuilder(1).getRecordBuilder().setState(NodeState.LEAVING);

        assertEquals(TWO_HOSTS, refusal());
    }

    @Test
    void aHostWithoutADiskForChunksDoesNotCount() {
        listed.getNodesBuilder(1).getRecordBuilder().getDiskBuilder().setMetadataOnly(true);

        assertEquals(TWO_HOSTS, refusal());
    }

    @Test
    void theLastReportCountsWhileTheClusterHasNoLeader() {
        reported.clearLeader();
        assertDoesNotThrow(this::requireThreeHosts);

        reported.getNodesBuilder(1).setHealth(Health.DEAD);
        assertEquals(TWO_HOSTS, refusal());
    }

    private void requireThreeHosts() {
        new ReplicaCountAdmin(access).requireHosts(3);
    }

    private String refusal() {
        return String.valueOf(
                assertThrows(CommandFailure.class, this::requireThreeHosts).getMessage());
    }

    private static <T> void reply(StreamObserver<T> observer, T reply) {
        observer.onNext(reply);
        observer.onCompleted();
    }

    private final class Supernode extends RegistryGrpc.RegistryImplBase {
        @Override
        public void getStatus(GetStatusRequest request, StreamObserver<GetStatusReply> observer) {
            reply(observer, GetStatusReply.newBuilder().addClusters(reported).build());
        }

        @Override
        public void getRoutes(GetRoutesRequest request, StreamObserver<GetRoutesReply> observer) {
            Route.Builder route = Route.newBuilder().setClusterId(1).setLeader(reported.getLeader());
            reply(observer, GetRoutesReply.newBuilder().addRoutes(route).build());
        }
    }

    private final class ClusterLeader extends MembersGrpc.MembersImplBase {
        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> observer) {
            reply(observer, listed.build());
        }
    }
}
