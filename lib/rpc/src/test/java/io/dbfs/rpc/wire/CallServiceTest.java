package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that violate the protocol. */
@Timeout(60)
class CallServiceTest {
    private static final String METHOD = ChunkControlGrpc.getSyncChunksMethod().getFullMethodName();

    /** Replies to all calls from one thread, as the one that applies a log does. */
    private final ExecutorService applier = Executors.newSingleThreadExecutor();

    private WireServer server;

    /** Replies with the requested number of MiB; does not reply if there is none. */
    private final class Service extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            if (request.getNodeId() > 0) {
                String message = "x".repeat(request.getNodeId() << 20);
                applier.execute(() -> {
                    observer.onNext(SyncChunksReply.newBuilder()
                            .setRefusal(Refusal.newBuilder().setMessage(message))
                            .build());
                    observer.onCompleted();
                });
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = WireServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                List.of(new CallService(List.of(new Service().bindService()))));
    }

    @AfterEach
    void close() {
        server.close();
        applier.shutdownNow();
    }

    private WireConnection connect() throws IOException {
        return WireConnection.connect(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), WireKind.CALLS);
    }

    private static void ask(WireConnection client, int mebibytes) throws IOException {
        client.send(
                METHOD.getBytes(StandardCharsets.UTF_8),
                ByteBuffer.wrap(SyncChunksRequest.newBuilder()
                        .setNodeId(mebibytes)
                        .build()
                        .toByteArray()));
    }

    @Test
    void aClientThatReadsNothingHoldsUpNoneOfTheOthers() throws IOException {
        List<WireConnection> clients = new ArrayList<>();
        try (WireConnection reader = connect()) {
            for (int i = 0; i < 2; i++) {
                clients.add(connect());
                ask(clients.get(i), 8);
            }
            ask(reader, 1);
            byte[] status = reader.receive();
            assertNotNull(status);
            assertEquals(Status.Code.OK, CallMessages.statusOf(status).getCode());
        } finally {
            clients.forEach(WireConnection::close);
        }
    }

    @Test
    void aClientThatDoesNotAwaitItsReplyIsLeft() throws IOException {
        try (WireConnection client = connect()) {
            ask(client, 0);
            ask(client, 1);
            assertNull(client.receive());
        }
    }
}
