package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class OverloadTest {
    private static final int REQUESTS = 40;

    /** Counts calls that the service has received, and calls that have failed. */
    private final Semaphore decided = new Semaphore(0);

    private final AtomicInteger executed = new AtomicInteger();
    private final CompletableFuture<Void> permitted = new CompletableFuture<>();

    private final class HoldingService extends ChunkControlGrpc.ChunkControlImplBase {
        @Override
        public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> observer) {
            executed.incrementAndGet();
            decided.release();
            CompletableFuture<Void> _ = permitted.thenRun(() -> {
                observer.onNext(SyncChunksReply.getDefaultInstance());
                observer.onCompleted();
            });
        }
    }

    private RpcServer start() throws IOException {
        return RpcServer.start("127.0.0.1:0", List.of(new HoldingService().bindService()), Runnable::run);
    }

    @Test
    void requestsBeyondThePortsMemoryAreRefusedUnexecutedAndTheOthersSucceed() throws Exception {
        SyncChunksRequest large = SyncChunksRequest.newBuilder()
                .addCapabilities(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        try (RpcServer server = start();
                Channels channels = new Channels()) {
            List<ListenableFuture<SyncChunksReply>> replies = new ArrayList<>();
            for (int i = 0; i < REQUESTS; i++) {
                replies.add(ChunkControlGrpc.newFutureStub(channels.control("127.0.0.1:" + server.port()))
                        .syncChunks(large));
                replies.get(i).addListener(decided::release, MoreExecutors.directExecutor());
            }
            decided.acquire(REQUESTS);
            permitted.complete(null);

            int refused = 0;
            for (ListenableFuture<SyncChunksReply> reply : replies) {
                try {
                    assertEquals(SyncChunksReply.getDefaultInstance(), reply.get());
                } catch (ExecutionException e) {
                    StatusRuntimeException failure = assertInstanceOf(StatusRuntimeException.class, e.getCause());
                    assertEquals(
                            Status.Code.RESOURCE_EXHAUSTED, failure.getStatus().getCode(), failure.toString());
                    assertEquals(OptionalLong.of(1000), Overload.retryMillis(failure));
                    refused++;
                }
            }
            assertTrue(refused > 0 && refused < REQUESTS, refused + " refused");
            assertEquals(REQUESTS - refused, executed.get());
        }
    }

    @Test
    void anOutgoingCallDoesNotInheritTheCancellationOfTheServedCall() throws Exception {
        permitted.complete(null);
        Context.CancellableContext served = Context.current().withCancellation();
        served.cancel(null);
        try (RpcServer server = start();
                Channels channels = new Channels()) {
            assertEquals(
                    SyncChunksReply.getDefaultInstance(),
                    served.call(() -> ChunkControlGrpc.newBlockingStub(channels.control("127.0.0.1:" + server.port()))
                            .syncChunks(SyncChunksRequest.getDefaultInstance())));
        }
    }
}
