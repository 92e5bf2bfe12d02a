package io.dbfs.client.inflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.SessionRenewal.ProfilingRequest;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.HandleId;
import io.dbfs.rpc.request.OperationsReport.ProfileResult;
import io.dbfs.rpc.request.OperationsReport.ProfileResult.MeasuredOperation;
import io.dbfs.rpc.request.RecentOperations;
import io.dbfs.rpc.request.RecentOperations.OperationSample;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class OperationsInFlightTest {
    private static final InodeId FILE = new InodeId(7);

    private long now = 1;
    private final OperationsInFlight operations = new OperationsInFlight(() -> now);

    private void pass(Duration time) {
        now += time.toNanos();
    }

    @Test
    void anOperationIsSlowFromASecondAfterItsFirstWaitToItsEnd() {
        ThreadOperation thread = operations.begin("write", FILE, Caller.ROOT);
        pass(Duration.ofHours(1));
        assertEquals(List.of(), operations.slow(), "it has not waited");
        thread.waitFor("supernode", "a:7400");
        pass(Duration.ofMillis(999));
        assertEquals(List.of(), operations.slow());
        pass(Duration.ofMillis(1));
        assertEquals("supernode at a:7400", operations.slow().get(0).waitsFor());
        thread.proceed();
        assertEquals("", operations.slow().get(0).waitsFor());
        thread.waitFor("node a:7500", null);
        SlowWait wait = operations.slow().get(0);
        assertEquals("write", wait.operation());
        assertEquals(7, wait.inode());
        assertEquals(Duration.ofSeconds(1), wait.waiting());
        assertEquals("node a:7500", wait.waitsFor());
        thread.end();
        assertEquals(List.of(), operations.slow());
    }

    @Test
    void whatWaitsForNoOperationIsNotListed() {
        ThreadOperation thread = operations.begin("read", FILE, Caller.ROOT);
        thread.end();
        thread.waitFor("supernode", "a:7400");
        pass(Duration.ofHours(1));
        assertEquals(List.of(), operations.slow());
        assertEquals(thread, operations.begin("read", FILE, Caller.ROOT));
        assertEquals(List.of(), operations.slow());
        thread.end();
    }

    @Test
    void aThreadThatWorksForTwoMountsIsListedByTheOneItWorksForNow() {
        OperationsInFlight other = new OperationsInFlight(() -> now);
        operations.begin("read", FILE, Caller.ROOT).end();
        ThreadOperation thread = other.begin("read", FILE, Caller.ROOT);
        thread.waitFor("node a:7500", null);
        pass(Duration.ofSeconds(2));
        assertEquals(List.of(), operations.slow());
        assertEquals(1, other.slow().size());
        thread.end();
    }

    /** One that takes a millisecond. */
    private void run(long inode, Caller caller, int bytes) {
        ThreadOperation thread = operations.begin("write", new InodeId(inode), caller);
        pass(Duration.ofMillis(1));
        thread.transferred(bytes);
        thread.end();
    }

    @Test
    void fewOperationsAreAllReportedOnce() {
        for (int count = 0; count < 10; count++) {
            run(7, new Caller(1000, 1000, 1), 4096);
        }
        RecentOperations recent = operations.recent();
        assertEquals(Duration.ofMillis(10), recent.period());
        assertEquals(10, recent.operations());
        assertEquals(10 * 4096, recent.bytes());
        assertEquals(Duration.ofMillis(1), recent.latency());
        assertEquals(
                Collections.nCopies(10, new OperationSample(7, OptionalInt.of(1000), 1, 4096, Duration.ofMillis(1))),
                recent.samples());
        assertEquals(new RecentOperations(Duration.ZERO, 0, 0, 0, List.of()), operations.recent());
    }

    @Test
    void aThreadThatWorksForAnotherMountIsMeasuredAnew() {
        OperationsInFlight other = new OperationsInFlight(() -> now);
        for (int count = 0; count < 1000; count++) {
            other.begin("write", FILE, Caller.ROOT).end();
        }
        run(7, Caller.ROOT, 1);
        assertEquals(1, operations.recent().samples().size());
    }

    @Test
    void samplesOfManyStandForAllAndAreChosenEvenly() {
        double first = 0;
        double all = 0;
        for (int period = 0; period < 500; period++) {
            for (int count = 0; count < 1000; count++) {
                run(count < 500 ? 1 : 2, Caller.ROOT, 0);
            }
            RecentOperations recent = operations.recent();
            assertEquals(OperationSampler.SAMPLES, recent.samples().size());
            for (OperationSample sample : recent.samples()) {
                all += sample.operations();
                first += sample.inode() == 1 ? sample.operations() : 0;
            }
        }
        assertEquals(500_000, all, 1e-3);
        // Twelve standard deviations.
        assertEquals(0.5, first / all, 0.05);
    }

    @Test
    void samplesOfManyThreadsAreBounded() throws InterruptedException {
        for (int number = 0; number < 10; number++) {
            Thread thread = new Thread(() -> {
                for (int count = 0; count < 50; count++) {
                    operations.begin("read", FILE, Caller.ROOT).end();
                }
            });
            thread.start();
            thread.join();
        }
        RecentOperations recent = operations.recent();
        assertEquals(500, recent.operations());
        assertEquals(200, recent.samples().size());
        assertEquals(
                500,
                recent.samples().stream()
                        .mapToDouble(OperationSample::operations)
                        .sum(),
                1e-6);
    }

    @Test
    void readsBelongToWhoOpenedTheFile() {
        operations.openers().opened(new HandleId(3), new Caller(-2, 0, 0));
        operations.begin("read", FILE, new HandleId(3)).end();
        operations.begin("read", FILE, new HandleId(3 + 8192)).end();
        operations.begin("read", FILE, FileOpeners.NONE).end();
        assertEquals(
                List.of(OptionalInt.of(-2), OptionalInt.empty(), OptionalInt.empty()),
                operations.recent().samples().stream().map(OperationSample::uid).toList());
    }

    @Test
    void aProfileHasTheSlowestAndWhatTheyWaitedForLongest() {
        run(1, Caller.ROOT, 0);
        assertEquals(Optional.empty(), operations.profiled());
        Optional<ProfilingRequest> order = Optional.of(new ProfilingRequest(5, Duration.ofSeconds(10)));
        operations.profile(order);
        ThreadOperation thread = operations.begin("fsync", FILE, Caller.ROOT);
        thread.waitFor("supernode", "a:7400");
        pass(Duration.ofMillis(1));
        thread.waitFor("node a:7500", null);
        pass(Duration.ofMillis(3));
        thread.proceed();
        pass(Duration.ofMillis(5));
        thread.end();
        for (int count = 0; count < 100; count++) {
            run(2, Caller.ROOT, 0);
        }
        operations.profile(order);
        ProfileResult result = operations.profiled().orElseThrow();
        assertEquals(5, result.id());
        assertFalse(result.complete());
        assertEquals(OperationProfile.OPERATIONS_MAX, result.slowest().size());
        assertEquals(
                new MeasuredOperation("fsync", 7, Duration.ofMillis(9), "node a:7500", Duration.ofMillis(3)),
                result.slowest().get(0));
        assertEquals(
                new MeasuredOperation("write", 2, Duration.ofMillis(1), "", Duration.ZERO),
                result.slowest().get(1));
        pass(Duration.ofSeconds(10));
        run(3, Caller.ROOT, 0);
        ProfileResult complete = operations.profiled().orElseThrow();
        assertTrue(complete.complete());
        assertEquals(result.slowest(), complete.slowest());
        operations.profile(Optional.empty());
        assertEquals(Optional.empty(), operations.profiled());
    }
}
