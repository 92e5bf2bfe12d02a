package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.WireGrpc;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ChannelsTest {
    /** With gRPC's own backoff these take five minutes. */
    private static final int ATTEMPTS = 12;

    private static final int DEADLINE_SECONDS = 60;

    @Test
    void aPeerThatIsCalledIsTriedWithoutEverLongerPauses() throws IOException {
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Channels channels = new Channels()) {
            CompletableFuture<Void> attempts = CompletableFuture.runAsync(
                            () -> hangUp(peer), task -> new Thread(task).start())
                    .orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS);
            var stub = WireGrpc.newBlockingStub(channels.control("127.0.0.1:" + peer.getLocalPort()));
            while (!attempts.isDone()) {
                assertThrows(
                        StatusRuntimeException.class,
                        () -> stub.withDeadlineAfter(1, TimeUnit.SECONDS)
                                .describe(DescribeRequest.getDefaultInstance()));
            }
            attempts.join();
        }
    }

    private static void hangUp(ServerSocket peer) {
        try {
            for (int i = 0; i < ATTEMPTS; i++) {
                peer.accept().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
