package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.RecordingKernel;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ReplyReceipt;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Which notices reach the kernel, and when, on a clock that the test controls. */
final class KernelNoticesTest {
    private static final InodeId FILE = new InodeId(8);
    private static final List<String> ATTRIBUTES = List.of(FILE.toString());
    private static final List<String> PAGES = List.of(FILE + "@0");
    private static final Duration STARVED = Duration.ofSeconds(3);
    private static final Duration MOMENT = Duration.ofMillis(2);
    private static final long VALID_NANOS = 1_000_000_000;

    private final RecordingKernel kernel = new RecordingKernel();
    private final SteppedTimer timer = new SteppedTimer();
    private final KernelNotices notices = new KernelNotices(timer, Runnable::run, Runnable::run);
    private final NoticeGate gate = notices.gate();

    KernelNoticesTest() {
        notices.attach(kernel);
    }

    @Test
    void attributesAreInvalidatedAgainOnlyAfterTheyWereCacheable() {
        notices.identity(FILE);
        assertEquals(0, notices.cacheableNanos(FILE, VALID_NANOS));
        assertTrue(notices.identity(FILE).isDone());
        assertEquals(ATTRIBUTES, sentWithin(KernelNotices.UNCACHED));

        assertEquals(VALID_NANOS, notices.cacheableNanos(FILE, VALID_NANOS));
        notices.identity(FILE);
        assertEquals(ATTRIBUTES, sentWithin(Duration.ZERO));
    }

    @Test
    void everyChangeOfPermissionsIsSent() {
        for (int i = 0; i < 2; i++) {
            assertTrue(notices.permissions(FILE).isDone());
            assertEquals(ATTRIBUTES, sentWithin(Duration.ZERO));
        }
    }

    @Test
    void aReplyWithNewPermissionsIsNotOvertaken() {
        assertTrue(notices.permissions(FILE).isDone());
        assertEquals(ATTRIBUTES, sentWithin(STARVED));
        AtomicBoolean processed = request(1);
        assertEquals(0, notices.cacheableNanos(FILE, 0));
        assertPagesWaitFor(processed);
    }

    @Test
    void theFirstReplyAboutTheRootIsNotOvertaken() {
        notices.newMount(FILE);
        assertTrue(notices.permissions(FILE).isDone());
        AtomicBoolean processed = request(1);
        assertEquals(0, notices.cacheableNanos(FILE, VALID_NANOS));
        assertFalse(notices.permissions(FILE).isDone());
        assertEquals(List.of(), sentWithin(MOMENT));

        processed.set(true);
        assertEquals(ATTRIBUTES, sentWithin(MOMENT));
    }

    @Test
    void aSmallerSizeIsProtectedUntilItsReaderHasRun() {
        request(1).set(true);
        assertNotEquals(0, gate.hold(FILE, true));
        AtomicBoolean processed = request(1);
        gate.answering(FILE, false);
        gate.answered(FILE);
        assertPagesWaitFor(processed);
    }

    /** The file can be truncated before the kernel repeats the read, and the repeated read cannot be refused. */
    @Test
    void aRefusalWaitsForEarlierNoticesEvenIfTheFileHasNotShrunk() {
        assertTrue(gate.trySend(
                FILE,
                /* overdue= */ false,
                () -> {
                    assertNotEquals(0, gate.hold(FILE, false));
                    long waitsBefore = waitsOfThisThread();
                    gate.awaitEarlierNotices(FILE);
                    assertTrue(waitsOfThisThread() > waitsBefore, "the refusal has overtaken the notice");
                }));
    }

    @Test
    void aLargerSizeIsProtectedUntilOneThreadHasProcessedItTwice() {
        request(1).set(true);
        gate.reportingSize(FILE, 5000, true);
        AtomicBoolean processed = request(1);
        gate.reportingSize(FILE, 5000, false);
        assertPagesWaitFor(processed);
    }

    @Test
    void aLargerSizeStaysProtectedUntilEachThreadThatSawItReadsUpToIt() {
        request(1).set(false);
        gate.reportingSize(FILE, 5000, true);
        request(2).set(false);
        gate.reportingSize(FILE, 5000, false);
        gate.reading(FILE, 4096);
        request(1).set(false);
        gate.reading(FILE, 8192);
        notices.changedPages(FILE);
        assertEquals(List.of(), sentWithin(STARVED));

        request(2).set(false);
        gate.reading(FILE, 8192);
        assertEquals(PAGES, sentWithin(MOMENT));
    }

    @Test
    void aThreadThatNeverRunsDelaysNoticesForALimitedTime() {
        request(1).set(false);
        assertNotEquals(0, gate.hold(FILE, true));
        CompletableFuture<Void> first = notices.contents(FILE);
        CompletableFuture<Void> second = notices.identity(FILE);
        assertFalse(first.isDone() || second.isDone());

        assertEquals(ATTRIBUTES, sentWithin(KernelNotices.ATTRIBUTES_DELAY_MAX));
        assertTrue(first.isDone() && second.isDone());
        assertEquals(PAGES, sentWithin(ProtectedReplies.PROTECTION_MAX));
        assertEquals(0, gate.pause(FILE));
    }

    @Test
    void aNoticeThatHasWaitedBehindOthersStillRespectsAPause() {
        Queue<Runnable> queued = new ArrayDeque<>();
        KernelNotices blocked = new KernelNotices(timer, queued::add, Runnable::run);
        blocked.attach(kernel);
        blocked.pages(FILE);
        timer.advance(ProtectedReplies.PROTECTION_MAX);
        AtomicBoolean processed = request(1);
        assertNotEquals(0, blocked.gate().hold(FILE, true));

        queued.remove().run();
        assertEquals(List.of(), sentWithin(STARVED));

        processed.set(true);
        timer.advance(Duration.ofSeconds(1));
        queued.remove().run();
        assertEquals(PAGES, sentWithin(Duration.ZERO));
    }

    @Test
    void aPauseEndsIfTheReadIsNotRepeatedAndDoesNotAffectOtherInodes() {
        assertNotEquals(0, gate.hold(FILE, false));
        assertTrue(notices.identity(new InodeId(7)).isDone());
        timer.advance(Duration.ofSeconds(1));
        assertEquals(0, gate.pause(FILE));
    }

    @Test
    void frequentCommitsShareANoticeForMappings() {
        for (int i = 0; i < 10; i++) {
            notices.pagesUsed(FILE);
            notices.changedPages(FILE);
        }
        assertEquals(PAGES, sentWithin(MOMENT));
        assertEquals(PAGES, sentWithin(KernelInode.PAGE_NOTICE_PERIOD));
        assertEquals(List.of(), sentWithin(STARVED));
    }

    @Test
    void noDelayedNoticeFollowsTheGrantOfALock() {
        notices.changedPages(FILE);
        notices.pagesUsed(FILE);
        notices.changedPages(FILE);
        assertEquals(PAGES, sentWithin(MOMENT));

        notices.dropNow(FILE);
        notices.pagesUsed(FILE);
        assertEquals(PAGES, sentWithin(STARVED));
    }

    private static long waitsOfThisThread() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().threadId())
                .getWaitedCount();
    }

    private void assertPagesWaitFor(AtomicBoolean processed) {
        notices.changedPages(FILE);
        assertEquals(List.of(), sentWithin(STARVED));
        processed.set(true);
        assertEquals(PAGES, sentWithin(MOMENT));
    }

    /** Begins a request of a thread. The result says whether that thread has processed the reply. */
    private AtomicBoolean request(int thread) {
        AtomicBoolean processed = new AtomicBoolean();
        kernel.reply = new Receipt(thread, processed);
        return processed;
    }

    private List<String> sentWithin(Duration time) {
        timer.advance(time);
        List<String> sent = List.copyOf(kernel.notices);
        kernel.notices.clear();
        return sent;
    }

    private record Receipt(int thread, AtomicBoolean processed) implements ReplyReceipt {
        @Override
        public boolean isProcessed() {
            return processed.get();
        }
    }

    private static final class SteppedTimer implements NoticeTimer {
        private final TreeMap<Long, CompletableFuture<Void>> due = new TreeMap<>();
        private long nowNanos;

        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public CompletableFuture<Void> after(Duration delay) {
            return due.computeIfAbsent(nowNanos + delay.toNanos(), time -> new CompletableFuture<>());
        }

        void advance(Duration time) {
            long end = nowNanos + time.toNanos();
            while (!due.isEmpty() && due.firstKey() <= end) {
                nowNanos = due.firstKey();
                due.pollFirstEntry().getValue().complete(null);
            }
            nowNanos = end;
        }
    }
}
