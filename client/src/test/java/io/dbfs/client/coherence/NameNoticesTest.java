package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.RecordingKernel;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Invalidation of names in the kernel and their cache time, on a thread controlled by the test. */
final class NameNoticesTest {
    private static final InodeId DIRECTORY = new InodeId(7);
    private static final InodeId OTHER = new InodeId(8);
    private static final Name NAME = Name.of("name");
    private static final long VALID_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final RecordingKernel kernel = new RecordingKernel();
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong now = new AtomicLong();
    private final NameNotices notices = new NameNotices(waiting::add, Runnable::run, now::get);

    NameNoticesTest() {
        notices.attach(kernel);
    }

    private void runWaiting() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
            next.run();
        }
    }

    @Test
    void aNameIsDroppedAlone() {
        CompletableFuture<Void> dropped = notices.entry(DIRECTORY, NAME);
        runWaiting();
        assertTrue(dropped.isDone());
        assertTrue(kernel.notices.contains(DIRECTORY + "/" + NAME));
    }

    @Test
    void anExpiryThatIsStuckIsAwaitedOnlyWhileTheKernelMayCacheTheName() throws Exception {
        assertTrue(notices.expired(DIRECTORY, NAME).isDone());
        assertEquals(VALID_NANOS / 2, notices.cacheableNanos(DIRECTORY, () -> VALID_NANOS));
        notices.expired(DIRECTORY, NAME).get(1, TimeUnit.MINUTES);
        assertEquals(List.of(), kernel.notices);
        runWaiting();
        assertTrue(kernel.notices.contains(DIRECTORY + "/" + NAME + "?"));
    }

    @Test
    void aNameInALockedDirectoryIsDroppedByAnotherThread() throws Exception {
        assertEquals(VALID_NANOS / 2, notices.cacheableNanos(DIRECTORY, () -> VALID_NANOS));
        notices.changing(DIRECTORY);
        notices.entry(DIRECTORY, NAME).get(1, TimeUnit.MINUTES);
        assertEquals(List.of(DIRECTORY + "/" + NAME), kernel.notices);
    }

    @Test
    void aNameThatTheKernelCannotDropIsWaitedForUntilItIsNotBelieved() throws Exception {
        NameNotices stuck = new NameNotices(waiting::add, waiting::add, () -> 0L);
        stuck.attach(kernel);
        assertEquals(VALID_NANOS / 2, stuck.cacheableNanos(DIRECTORY, () -> VALID_NANOS));
        stuck.changing(DIRECTORY);
        CompletableFuture<Void> dropped = stuck.entry(DIRECTORY, NAME);
        dropped.get(1, TimeUnit.MINUTES);
        assertEquals(List.of(), kernel.notices);
    }

    @Test
    void namesOfASharedDirectoryAreNotCached() {
        var _ = notices.entry(DIRECTORY, NAME);
        assertEquals(0, notices.cacheableNanos(DIRECTORY, () -> VALID_NANOS));
        notices.changing(DIRECTORY);
        assertTrue(notices.entry(DIRECTORY, NAME).isDone(), "names that the kernel has not cached need no wait");
        assertEquals(VALID_NANOS / 2, notices.cacheableNanos(OTHER, () -> VALID_NANOS));
    }

    @Test
    void aDirectoryIsUnusedAfterManyChangesWithoutALookup() {
        notices.cacheableNanos(DIRECTORY, () -> VALID_NANOS);
        changeNames(KernelNames.UNUSED_CHANGES - 1);
        notices.cacheableNanos(DIRECTORY, () -> VALID_NANOS);
        changeNames(KernelNames.UNUSED_CHANGES - 1);
        assertEquals(List.of(), notices.unusedDirectories());
        changeNames(1);
        assertEquals(List.of(), notices.unusedDirectories(), "the kernel may still use its names");
        now.addAndGet(2 * VALID_NANOS);
        assertEquals(List.of(DIRECTORY), notices.unusedDirectories());
        assertEquals(List.of(), notices.unusedDirectories(), "returned once");
        kernel.notices.clear();
        assertTrue(notices.directory(OTHER).isDone());
        assertEquals(List.of(), kernel.notices, "the kernel has none of its names");
        assertTrue(notices.directory(DIRECTORY).isDone());
        assertEquals(List.of(), kernel.notices, "its names have expired");
    }

    private void changeNames(int changes) {
        for (int i = 0; i < changes; i++) {
            var _ = notices.entry(DIRECTORY, NAME);
            runWaiting();
        }
    }

    @Test
    void aNameThatChangesWhileTheKernelIsToldOfItIsNotBelieved() {
        Queue<Long> validNanos = new ConcurrentLinkedQueue<>(List.of(VALID_NANOS, 0L));
        assertEquals(0, notices.cacheableNanos(DIRECTORY, validNanos::remove));
    }
}
