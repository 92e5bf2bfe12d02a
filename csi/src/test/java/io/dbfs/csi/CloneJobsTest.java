package io.dbfs.csi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.testing.Await;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class CloneJobsTest {
    private final CloneJobs<String> jobs = new CloneJobs<>("volume", Duration.ZERO);
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final AtomicInteger started = new AtomicInteger();

    @AfterEach
    void close() {
        proceed.countDown();
        jobs.close();
    }

    private void start(String id, Consumer<Runnable> rest) {
        assertEquals(
                id,
                jobs.start(
                        id,
                        () -> new CloneJobs.Work<>(id, checkCancelled -> {
                            started.incrementAndGet();
                            Uninterruptibles.awaitUninterruptibly(proceed);
                            rest.accept(checkCancelled);
                        })));
    }

    private void finish(String id) {
        proceed.countDown();
        Await.until("the clone ends", () -> jobs.pending(id).isEmpty());
    }

    private static void assertAborted(Executable call) {
        assertEquals(
                Status.Code.ABORTED,
                assertThrows(StatusRuntimeException.class, call).getStatus().getCode());
    }

    @Test
    void aCloneOutlastsTheCallThatWaitsForIt() {
        start("a", Runnable::run);
        assertAborted(() -> jobs.await("a"));
        assertEquals(Optional.of("a"), jobs.pending("a"));
        finish("a");
        jobs.await("a");
        assertEquals(1, started.get());
    }

    @Test
    void clonesBeyondTheLimitsWaitOrAreRefusedUnprepared() {
        for (int i = 0; i < CloneJobs.ACCEPTED_MAX; i++) {
            start("clone-" + i, Runnable::run);
        }
        Await.until("all threads are busy", () -> started.get() >= CloneJobs.RUNNING_MAX);
        assertAborted(() -> jobs.start("refused", () -> fail("a refused clone must not take a snapshot")));
        assertEquals(CloneJobs.RUNNING_MAX, started.get());
        proceed.countDown();
        Await.until("the waiting clones run", () -> started.get() == CloneJobs.ACCEPTED_MAX);
        start("later", Runnable::run);
    }

    @Test
    void aFailedPreparationFreesItsSlot() {
        for (int i = 0; i <= CloneJobs.ACCEPTED_MAX; i++) {
            assertThrows(
                    FsException.class,
                    () -> jobs.start("a", () -> {
                        throw new FsException(Errno.ENOENT);
                    }));
        }
    }

    @Test
    void aFailureIsReportedOnce() {
        start("a", checkCancelled -> {
            throw new FsException(Errno.ENOSPC);
        });
        finish("a");
        assertEquals(
                Errno.ENOSPC,
                assertThrows(FsException.class, () -> jobs.reportFailure("a")).errno());
        jobs.reportFailure("a");
    }

    @Test
    void aCancelledCloneStopsAndIsNoFailure() {
        AtomicBoolean completed = new AtomicBoolean();
        start("a", checkCancelled -> {
            checkCancelled.run();
            completed.set(true);
        });
        assertAborted(() -> jobs.cancel("a"));
        finish("a");
        jobs.reportFailure("a");
        assertFalse(completed.get());
    }
}
