package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Polling;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code dbfs health} with a supernode to which one node reports that the other one is dead. */
class HealthCommandTest {
    @RegisterExtension
    final CommandSupernode supernode = new CommandSupernode();

    private void report() {
        report("127.0.0.1:1");
    }

    private void report(String address) {
        NodeReportReply reply = RegistryGrpc.newBlockingStub(supernode.channel())
                .reportNode(NodeReport.newBuilder()
                        .setCluster("first")
                        .setClusterUuid("u")
                        .setNodeId(1)
                        .setNodeName("disk1")
                        .setAddress(address)
                        .setLeads(true)
                        .setTerm(1)
                        .setReplicas(1)
                        .addMembers(NodeStatus.newBuilder()
                                .setNodeId(2)
                                .setName("disk2")
                                .setAddress("127.0.0.1:2")
                                .setHealth(Health.DEAD))
                        .build());
        assertEquals("", reply.getRefusal().getMessage());
    }

    /** The node that reports is silent itself soon, on a busy host. */
    private CommandRun healthWith(String text) {
        CommandRun[] last = new CommandRun[1];
        boolean shown = Polling.await(
                () -> {
                    report();
                    last[0] = supernode.run("health");
                    return last[0].out().contains(text);
                },
                Duration.ofSeconds(60));
        assertTrue(shown, () -> text + " is missing in " + last[0]);
        return last[0];
    }

    @Test
    void aDeadNodeIsAnErrorUntilItIsMuted() {
        CommandRun health = healthWith("NODE_DEAD  node disk2: unreachable for ");
        assertEquals(2, health.status(), health.out());
        JsonObject finding = JsonParser.parseString(
                        supernode.run("health", "--json").out())
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        assertEquals("NODE_DEAD", finding.get("code").getAsString());
        assertEquals("error", finding.get("severity").getAsString());
        assertEquals("node disk2", finding.get("subject").getAsString());
        assertTrue(finding.get("muted_until").isJsonNull());

        assertEquals(
                0,
                supernode
                        .run("health", "mute", "node_dead", "--for", "1h", "--subject", "disk2")
                        .status());
        assertTrue(healthWith("muted until").status() < 2);
        assertEquals(
                0,
                supernode
                        .run("health", "unmute", "NODE_DEAD", "--subject", "disk2")
                        .status());
        assertEquals(2, healthWith("NODE_DEAD").status());
    }

    @Test
    void slowListsWhatANodeWorksOn() throws IOException {
        CompletableFuture<Void> written = new CompletableFuture<>();
        ChunkControlGrpc.ChunkControlImplBase chunks = new ChunkControlGrpc.ChunkControlImplBase() {
            @Override
            public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> client) {
                ServedRequest.waitFor(RequestWait.DISK);
                CompletableFuture<Void> _ = written.thenRun(() -> {
                    client.onNext(SyncChunksReply.getDefaultInstance());
                    client.onCompleted();
                });
            }
        };
        try (RpcServer node = RpcServer.start("127.0.0.1:0", List.of(chunks.bindService()), Runnable::run)) {
            String address = "127.0.0.1:" + node.port();
            Future<SyncChunksReply> sync = ChunkControlGrpc.newFutureStub(supernode.channel(address))
                    .syncChunks(SyncChunksRequest.getDefaultInstance());
            String row = " s +node disk1 +ChunkControl/SyncChunks +127.0.0.1:\\d+ +its disk";
            CommandRun[] last = new CommandRun[1];
            assertTrue(
                    Polling.await(
                            () -> {
                                report(address);
                                last[0] = supernode.run("slow");
                                return Pattern.compile(row)
                                        .matcher(last[0].out())
                                        .find();
                            },
                            Duration.ofSeconds(60)),
                    () -> last[0].toString());
            assertFalse(sync.isDone());
            written.complete(null);
        }
    }

    @Test
    void anUnknownCodeIsNotMuted() {
        CommandRun run = supernode.run("health", "mute", "NODE_TIRED");
        assertEquals(1, run.status());
        assertTrue(
                run.err().get(0).contains("unknown code: NODE_TIRED"), run.err().toString());
    }
}
