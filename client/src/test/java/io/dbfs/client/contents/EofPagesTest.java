package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.RecordingKernel;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.contents.EofPages.Arrival;
import io.dbfs.client.contents.ShortReads.Read;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.ReplyReceipt;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.natives.MemoryPages;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The kernel repeats a refused read page by page, while the servers are slow and another mount truncates the file. */
final class EofPagesTest {
    private static final InodeId FILE = new InodeId(7);
    private static final long PAGE = MemoryPages.BYTES;

    private final AtomicLong nanos = new AtomicLong();
    private final RecordingKernel kernel = new RecordingKernel();
    private final KernelNotices notices = new KernelNotices(Runnable::run, Runnable::run, nanos::get);
    private final FileContents contents = new FileContents(
            ContentsAttributes.none(FILE),
            new ExtentCache(HeapBudget.ofProcess().evictable(() -> {})),
            new UnseenErrors(KeptStore.NONE).of(FILE));
    private final EofPages pages = new EofPages(new Object(), contents, FILE, nanos::get);
    private Receipt reply = new Receipt();

    @BeforeEach
    void refuseReadAhead() {
        notices.attach(kernel);
        assertFalse(admitsShortRead(arrives(0, 10 * PAGE), 0));
    }

    /** Notices that are still waiting become overdue. */
    @AfterEach
    void endThePause() {
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    }

    @Test
    void noNoticeOvertakesASlowRepeatedRead() {
        var _ = arrives(0, PAGE);
        truncateDuring(Duration.ofSeconds(1));
        Arrival second = arrives(PAGE, 2 * PAGE);
        truncateDuring(Duration.ofSeconds(1));

        assertEquals(List.of(), kernel.notices);
        assertTrue(admitsShortRead(second, PAGE));
    }

    /** The program would get the error. */
    @Test
    void aRepeatedReadIsNotRefusedHoweverLongItTakes() {
        Arrival first = arrives(0, PAGE);
        truncateDuring(Duration.ofSeconds(30));

        assertTrue(admitsShortRead(first, 0));
    }

    @Test
    void thePauseEndsWhenTheKernelHasLearnedTheSize() {
        assertTrue(admitsShortRead(arrives(0, PAGE), 0));
        notices.gate().answered(FILE);
        reply.processed = true;

        notices.pages(FILE);
        assertEquals(List.of(FILE + "@0"), kernel.notices);
    }

    /** Begins the next read of a thread, which has therefore processed the previous reply. */
    private Arrival arrives(long from, long to) {
        reply.processed = true;
        reply = new Receipt();
        kernel.reply = reply;
        return pages.arrives(new Read(from, to), notices.gate());
    }

    private boolean admitsShortRead(Arrival arrival, long end) {
        return pages.admitsShortRead(arrival, end, /* contested= */ true, notices.gate());
    }

    /** Changes the file at the start and at the end of a period. */
    private void truncateDuring(Duration period) {
        for (long step : List.of(0L, period.toNanos())) {
            nanos.addAndGet(step);
            contents.changedRemotely();
            notices.pages(FILE);
        }
    }

    private static final class Receipt implements ReplyReceipt {
        private volatile boolean processed;

        @Override
        public int thread() {
            return 1;
        }

        @Override
        public boolean isProcessed() {
            return processed;
        }
    }
}
