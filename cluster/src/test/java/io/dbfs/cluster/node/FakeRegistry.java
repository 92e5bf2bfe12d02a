package io.dbfs.cluster.node;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.FindDeletedReply;
import io.dbfs.proto.FindDeletedRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.dbfs.rpc.RpcServer;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A fake supernode that only records the nodes' reports. */
final class FakeRegistry extends RegistryGrpc.RegistryImplBase implements AutoCloseable {
    /** The last report of each node, by address: names are unique in a cluster alone. */
    final Map<String, NodeReport> reports = new ConcurrentHashMap<>();

    /** What clusters are to do in mirror pairs, by name. */
    final Map<String, ClusterDuty> duties = new ConcurrentHashMap<>();

    /** The inodes whose deletion the namespace confirms. */
    final Set<Long> deleted = ConcurrentHashMap.newKeySet();

    private final RpcServer server;

    FakeRegistry() throws IOException {
        server = RpcServer.start("127.0.0.1:0", List.of(bindService(), new Deletions().bindService()), Runnable::run);
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    @Override
    public void reportNode(NodeReport report, StreamObserver<NodeReportReply> observer) {
        reports.put(report.getAddress(), report);
        NodeReportReply.Builder reply = NodeReportReply.newBuilder().setFeatureLevel(FeatureLevel.NEWEST);
        if (report.getLeads() && duties.containsKey(report.getCluster())) {
            reply.setDuty(duties.get(report.getCluster()));
        }
        observer.onNext(reply.build());
        observer.onCompleted();
    }

    @Override
    public void getRoutes(GetRoutesRequest request, StreamObserver<GetRoutesReply> observer) {
        GetRoutesReply.Builder reply = GetRoutesReply.newBuilder();
        reports.values().stream()
                .filter(NodeReport::getLeads)
                .forEach(leader -> reply.addRoutes(Route.newBuilder()
                        .setClusterName(leader.getCluster())
                        .setLeader(leader.getAddress())
                        .addNodes(NodeAddress.newBuilder().setAddress(leader.getAddress()))));
        observer.onNext(reply.build());
        observer.onCompleted();
    }

    @Override
    public void close() {
        server.close();
    }

    private final class Deletions extends NamespaceChecksGrpc.NamespaceChecksImplBase {
        @Override
        public void findDeleted(FindDeletedRequest request, StreamObserver<FindDeletedReply> observer) {
            observer.onNext(FindDeletedReply.newBuilder()
                    .setDeleted(deleted.contains(request.getInode()))
                    .build());
            observer.onCompleted();
        }
    }
}
