package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.RecordingKernel;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Order and delay of notices to the kernel, on a thread controlled by the test. */
final class KernelNoticesTest {
    private static final InodeId DIRECTORY = new InodeId(7);
    private static final InodeId FILE = new InodeId(8);

    private final RecordingKernel kernel = new RecordingKernel();
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> expiries = new ConcurrentLinkedQueue<>();
    private final KernelNotices notices = new KernelNotices(waiting::add, Runnable::run, expiries::add);

    KernelNoticesTest() {
        notices.attach(kernel);
    }

    private void runWaiting() {
        for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
            next.run();
        }
    }

    /** Reports a size, and then completes a read that the kernel had sent before. */
    private void growBeforeALateRead(long size) {
        notices.reportingGrowth(FILE, size);
        notices.reading(FILE, 4096);
        notices.answered(FILE);
    }

    private List<String> sent() {
        runWaiting();
        return kernel.notices;
    }

    @Test
    void remoteCommitsCauseOneNoticeAfterTheKernelHasReadUpToTheReportedSize() {
        notices.changedPages(FILE);
        growBeforeALateRead(5000);
        notices.changedPages(FILE);
        assertEquals(List.of(), sent());

        notices.reading(FILE, 8192);
        assertEquals(List.of(FILE + "@0"), sent());
    }

    @Test
    void aDeferredNoticeAlsoWaitsForTheNextGrowthDespiteTheTimerOfTheFirst() {
        growBeforeALateRead(5000);
        notices.changedPages(FILE);
        runWaiting();
        notices.reading(FILE, 8192);
        growBeforeALateRead(10_000);
        expiries.remove().run();
        assertEquals(List.of(), sent());

        notices.reading(FILE, 12_288);
        assertEquals(List.of(FILE + "@0"), sent());
    }

    @Test
    void thePagesOfAFileThatKeepsGrowingAreDroppedEvenIfItIsNeverRead() {
        growBeforeALateRead(5000);
        notices.changedPages(FILE);
        growBeforeALateRead(10_000);
        assertEquals(List.of(), sent());

        expiries.remove().run();
        growBeforeALateRead(15_000);
        assertEquals(List.of(FILE + "@0"), sent());
    }

    @Test
    void unreadGrowthDoesNotDelayANoticeAboutPermissions() {
        growBeforeALateRead(5000);
        assertTrue(notices.identity(FILE).isDone());
    }

    @Test
    void noNoticeMeetsAReadThatIsAskedForAgain() {
        CompletableFuture<Void> before = notices.contents(FILE);
        assertTrue(before.isDone());
        kernel.notices.clear();

        assertNotEquals(0, notices.hold(FILE, false));
        CompletableFuture<Void> during = notices.contents(FILE);
        runWaiting();
        CompletableFuture<Void> other = notices.contents(DIRECTORY);
        boolean told = during.isDone() || kernel.notices.contains(FILE.toString());
        assertFalse(notices.pause(FILE) != 0 && told, "as long as it is held, which is not for long on a slow machine");
        assertTrue(other.isDone());
        notices.answering(FILE, false);
        notices.answered(FILE);
        assertTrue(during.isDone());
        runWaiting();
        assertTrue(kernel.notices.contains(FILE.toString()), kernel.notices::toString);
        assertTrue(kernel.notices.contains(FILE + "@0"), kernel.notices::toString);
        assertEquals(0, notices.pause(FILE));
    }

    @Test
    void aReadThatIsNotAskedForAgainHoldsNoticesUpForAMomentOnly() throws Exception {
        assertNotEquals(0, notices.hold(FILE, false));
        notices.contents(FILE).get(1, TimeUnit.MINUTES);
        assertEquals(FILE.toString(), kernel.notices.get(0));
    }
}
