package io.dbfs.rpc.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.dbfs.proto.SlowRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.grpc.Attributes;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RequestsInFlightTest {
    private static final int REQUESTS = 100_000;
    private static final int THREADS = 4;

    private final AtomicLong nanos = new AtomicLong();
    private final RequestsInFlight requests = new RequestsInFlight(nanos::get);

    private ServedRequest begin(String kind) {
        return requests.begin(kind, Attributes.EMPTY);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private List<SlowRequest> listed() {
        return requests.slow(caller -> "");
    }

    private List<String> slow() {
        return listed().stream().map(SlowRequest::getKind).toList();
    }

    /** What the calling thread had to wait for until now, and has allocated. */
    private record Cost(long blocked, long waited, long bytes) {
        static Cost now() {
            ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
            var thread = threads.getThreadInfo(Thread.currentThread().threadId());
            return new Cost(
                    thread.getBlockedCount(), thread.getWaitedCount(), threads.getCurrentThreadAllocatedBytes());
        }
    }

    private void serve(int count) {
        for (int i = 0; i < count; i++) {
            ServedRequest request = begin("read");
            ServedRequest.run(request, () -> ServedRequest.waitFor(RequestWait.DISK));
            request.end();
        }
    }

    @Test
    void fastRequestsTakeNoLockAndLeaveNothing() throws ExecutionException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Cost>> costs = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                costs.add(threads.submit(() -> {
                    // Classes are loaded under locks.
                    serve(1);
                    var _ = Cost.now();
                    Cost before = Cost.now();
                    serve(REQUESTS);
                    Cost after = Cost.now();
                    return new Cost(
                            after.blocked() - before.blocked(),
                            after.waited() - before.waited(),
                            after.bytes() - before.bytes());
                }));
            }
            for (Future<Cost> cost : costs) {
                assertEquals(0, cost.get().blocked());
                assertEquals(0, cost.get().waited());
                assertTrue(cost.get().bytes() < REQUESTS * 128L, "allocated: " + cost.get());
            }
        } finally {
            threads.shutdownNow();
        }
        pass(Duration.ofHours(1));
        assertEquals(List.of(), slow());
    }

    @Test
    void whatTakesLongIsListedWithWhatItWaitsFor() {
        CompletableFuture<Void> written = new CompletableFuture<>();
        ServedRequest first = begin("first");
        ServedRequest.run(first, () -> ServedRequest.waitFor(RequestWait.until(written, RequestWait.DISK)));
        pass(SlowWait.SLOW);
        ServedRequest second = begin("second");
        assertEquals(List.of(), slow());

        pass(Duration.ofMillis(500));
        assertEquals(
                List.of(SlowRequest.newBuilder()
                        .setKind("first")
                        .setBusyMillis(1500)
                        .setWaitsFor("its disk")
                        .build()),
                listed());
        pass(Duration.ofSeconds(1));
        assertEquals(List.of("first", "second"), slow());

        written.complete(null);
        assertEquals("", listed().get(0).getWaitsFor());
        first.end();
        first.end();
        assertEquals(List.of("second"), slow());
        second.end();
        assertNull(ServedRequest.current());
    }

    @Test
    void theTimeOfTheClientDoesNotCount() {
        ServedRequest upload = begin("upload");
        upload.awaitClient();
        pass(Duration.ofHours(1));
        assertEquals(List.of(), slow());
        upload.proceed();
        assertEquals(List.of(), slow());
        pass(Duration.ofSeconds(2));
        assertEquals(2000, listed().get(0).getBusyMillis());
    }

    @Test
    void moreRequestsThanPlacesAreServedAsWell() {
        List<ServedRequest> many = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            many.add(begin("request"));
        }
        pass(Duration.ofSeconds(2));
        assertTrue(listed().size() > 50);
        many.forEach(ServedRequest::end);
        assertEquals(List.of(), slow());
    }
}
