package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.ListSlowRequestsRequest;
import io.dbfs.proto.SlowRequest;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.testing.Concurrently;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RpcServerTest {
    private static final int FRAME_BYTES = 16 << 10;
    private static final int REQUEST_BYTES = 7 << 20;
    private static final long POLL_NANOS = 20_000_000;

    private static final class Service extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            observer.onNext(SyncChunksReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    /** Sends a request that is never complete, as long as the server accepts data. */
    private static SocketChannel unfinished(int port, int bytes) throws IOException {
        SocketChannel client = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        ByteBuffer out = ByteBuffer.allocate(bytes + FRAME_BYTES)
                .put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(out, 4, 0, new byte[0]);
        ByteBuffer headers = ByteBuffer.allocate(1000);
        for (String text : List.of(
                ":method=POST",
                ":scheme=http",
                ":path=/" + ChunkControlGrpc.getSyncChunksMethod().getFullMethodName(),
                "content-type=application/grpc",
                "te=trailers")) {
            String[] nameAndValue = text.split("=", 2);
            headers.put((byte) 0);
            for (String part : nameAndValue) {
                headers.put((byte) part.length()).put(part.getBytes(StandardCharsets.US_ASCII));
            }
        }
        frame(out, 1, 1, java.util.Arrays.copyOf(headers.array(), headers.position()));
        frame(
                out,
                0,
                1,
                ByteBuffer.allocate(5).put((byte) 0).putInt(REQUEST_BYTES).array());
        while (out.remaining() > 2 * FRAME_BYTES) {
            frame(out, 0, 1, new byte[FRAME_BYTES]);
        }
        out.flip();
        try {
            while (out.hasRemaining()) {
                client.write(out);
            }
        } catch (IOException e) {
            // Already disconnected.
            assertTrue(out.hasRemaining());
        }
        return client;
    }

    private static void frame(ByteBuffer out, int type, int stream, byte[] payload) {
        out.put((byte) 0).putShort((short) payload.length).put((byte) type).put((byte) (type == 1 ? 4 : 0));
        out.putInt(stream).put(payload);
    }

    @Test
    @Timeout(60)
    void requestsThatAreNeverCompleteTakeBoundedMemory() throws IOException {
        List<SocketChannel> clients = new ArrayList<>();
        RpcServer server = RpcServer.start("127.0.0.1:0", List.of(new Service().bindService()), Runnable::run);
        try (server;
                Channels channels = new Channels()) {
            for (int i = 0; i < 300; i++) {
                clients.add(unfinished(server.port(), 200_000));
            }
            assertEquals(
                    SyncChunksReply.getDefaultInstance(),
                    ChunkControlGrpc.newBlockingStub(channels.control("127.0.0.1:" + server.port()))
                            .syncChunks(SyncChunksRequest.getDefaultInstance()));
            assertTrue(server.peerBytes() <= 25 << 20, "bytes: " + server.peerBytes());
        } finally {
            for (SocketChannel client : clients) {
                client.close();
            }
        }
    }

    /** The first call of the wire protocol also asks the server for its port. */
    @Test
    @Timeout(60)
    void callsDoNotInheritTheCancellationOfTheCallThatTheirThreadServes() throws Exception {
        RpcServer server = RpcServer.start("127.0.0.1:0", List.of(new Service().bindService()), Runnable::run);
        String address = "127.0.0.1:" + server.port();
        Context.CancellableContext served = Context.current().withCancellation();
        served.cancel(null);
        try (server;
                Channels channels = new Channels()) {
            RemoteCall<SyncChunksReply> sync =
                    RemoteCall.of(ChunkControlGrpc.getSyncChunksMethod(), SyncChunksRequest.getDefaultInstance());
            for (Channel channel : List.of(channels.control(address), channels.calls(address))) {
                assertEquals(
                        SyncChunksReply.getDefaultInstance(),
                        served.call(() -> sync.send(channel, TimeUnit.MINUTES.toNanos(1))));
            }
        }
    }

    /** Replies when the test lets it. */
    private static final class LateService extends ChunkControlGrpc.ChunkControlImplBase {
        private final CompletableFuture<Void> permitted = new CompletableFuture<>();

        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            ServedRequest.waitFor(() -> "permission");
            CompletableFuture<Void> _ = permitted.thenRun(() -> {
                observer.onNext(SyncChunksReply.getDefaultInstance());
                observer.onCompleted();
            });
        }
    }

    @Test
    @Timeout(60)
    void callsThatTakeLongAreListedUntilTheyAreAnswered() throws IOException {
        LateService late = new LateService();
        RpcServer server = RpcServer.start("127.0.0.1:0", List.of(late.bindService()), Runnable::run);
        String address = "127.0.0.1:" + server.port();
        try (server;
                Channels channels = new Channels()) {
            List<CompletableFuture<SyncChunksReply>> replies = Stream.of(
                            channels.control(address), channels.calls(address))
                    .map(channel -> Concurrently.supply(() -> ChunkControlGrpc.newBlockingStub(channel)
                            .syncChunks(SyncChunksRequest.getDefaultInstance())))
                    .toList();
            WireGrpc.WireBlockingStub asking = WireGrpc.newBlockingStub(channels.control(address));
            List<SlowRequest> slow = List.of();
            while (slow.size() < replies.size()) {
                LockSupport.parkNanos(POLL_NANOS);
                slow = asking.listSlowRequests(ListSlowRequestsRequest.getDefaultInstance())
                        .getRequestsList();
            }
            for (SlowRequest request : slow) {
                assertEquals("dbfs.v1.ChunkControl/SyncChunks", request.getKind());
                assertEquals("permission", request.getWaitsFor());
                assertTrue(request.getCaller().startsWith("127.0.0.1:"), request.getCaller());
            }

            late.permitted.complete(null);
            replies.forEach(CompletableFuture::join);
            assertEquals(
                    0,
                    asking.listSlowRequests(ListSlowRequestsRequest.getDefaultInstance())
                            .getRequestsCount());
        }
    }
}
