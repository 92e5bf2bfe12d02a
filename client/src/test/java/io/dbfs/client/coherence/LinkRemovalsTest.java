package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ReplyReceipt;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LinkRemovalsTest {
    private static final InodeId FILE = new InodeId(7);

    private final CompletableFuture<Void> expiry = new CompletableFuture<>();
    private final SlowReply removal = new SlowReply(1, new AtomicInteger());
    private ReplyReceipt current = removal;
    private final LinkRemovals removals = new LinkRemovals(
            new NoticeTimer() {
                @Override
                public long nowNanos() {
                    return 0;
                }

                @Override
                public CompletableFuture<Void> after(Duration delay) {
                    return expiry;
                }
            },
            () -> current);

    /** A reply whose thread has run when it is observed for the third time. */
    private record SlowReply(int thread, AtomicInteger observations) implements ReplyReceipt {
        @Override
        public boolean isProcessed() {
            return observations.incrementAndGet() >= 3;
        }
    }

    @BeforeEach
    void removeOneOfTwoLinks() {
        assertEquals("outcome", removals.remove(FILE, 2, () -> "outcome"));
    }

    private int observationsOfAReport(int thread, int links) {
        current = new SlowReply(thread, new AtomicInteger());
        removals.awaitCounted(FILE, links);
        return removal.observations().get();
    }

    @Test
    void theLowerCountWaitsUntilTheRemovingThreadHasRun() {
        assertEquals(3, observationsOfAReport(2, 1));
    }

    @Test
    void neitherTheRemovingThreadNorTheEarlierCountWaits() {
        assertEquals(0, observationsOfAReport(1, 1));
        assertEquals(0, observationsOfAReport(2, 2));
    }

    @Test
    void aRemovalExpires() {
        expiry.complete(null);
        assertEquals(0, observationsOfAReport(2, 1));
    }
}
