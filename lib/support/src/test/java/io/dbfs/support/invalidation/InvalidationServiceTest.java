package io.dbfs.support.invalidation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.Refusal;
import io.dbfs.proto.WatchReply;
import io.dbfs.proto.WatchRequest;
import io.dbfs.testing.Concurrently;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class InvalidationServiceTest {
    private static final int ROUNDS = 5_000;
    private static final int PINGS = 3;

    /** gRPC allows one thread at a time, and nothing after the end. */
    private static final class OneAtATime extends ServerCallStreamObserver<WatchReply> {
        private final AtomicInteger inside = new AtomicInteger();
        private final AtomicInteger wrong = new AtomicInteger();
        private volatile boolean completed;

        @Override
        public void onNext(WatchReply reply) {
            if (inside.incrementAndGet() != 1 || completed) {
                wrong.incrementAndGet();
            }
            Thread.onSpinWait();
            inside.decrementAndGet();
        }

        @Override
        public void onCompleted() {
            completed = true;
        }

        @Override
        public void onError(Throwable failure) {
            completed = true;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }

    @Test
    void aStreamThatBeginsWhileTheServerStopsIsRefusedAlone() throws Exception {
        int wrong = 0;
        for (int round = 0; round < ROUNDS; round++) {
            InvalidationService service = new InvalidationService(
                    new InvalidationSubscribers(System::nanoTime),
                    session -> CompletableFuture.completedFuture(null),
                    failure -> Refusal.getDefaultInstance(),
                    System::nanoTime);
            OneAtATime replies = new OneAtATime();
            StreamObserver<WatchRequest> requests = service.watch(replies);
            CyclicBarrier together = new CyclicBarrier(2);
            CompletableFuture<Void> stopping = Concurrently.run(() -> {
                await(together);
                service.close();
            });
            await(together);
            for (int ping = 1; ping <= PINGS; ping++) {
                requests.onNext(
                        WatchRequest.newBuilder().setSession(1).setPing(ping).build());
            }
            stopping.join();
            wrong += replies.wrong.get();
        }
        assertEquals(0, wrong);
    }

    private static void await(CyclicBarrier together) {
        try {
            together.await();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
