package io.dbfs.cluster.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.ScrubPass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrubberTest {
    private static final int CHUNKS = 40;
    private static final Duration INTERVAL = Duration.ofDays(14);

    @TempDir
    Path directory;

    private final MemoryChunkStore store = new MemoryChunkStore(InstantSource.system(), 1 << 30);
    private final Found found = new Found();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private BackgroundBandwidth bandwidth = new BackgroundBandwidth(1L << 40, System::nanoTime);

    @BeforeEach
    void write() {
        for (int id = 1; id <= CHUNKS; id++) {
            ChunkBytes.write(store, new ChunkId(id), ChunkBytes.random(id, 100));
        }
    }

    @Test
    void aPassReadsEveryChunkAndReportsTheDamagedOnes() throws IOException {
        store.damage(new ChunkId(3));
        store.damage(new ChunkId(CHUNKS));
        ScrubProgress progress = ScrubProgress.load(directory);
        scrubber(progress).tick();
        assertEquals(List.of(new ChunkId(3), new ChunkId(CHUNKS)), found.damaged);
        GetScrubReply status = progress.describe().build();
        assertFalse(status.hasCurrent());
        assertEquals(CHUNKS, status.getLast().getCopies());
        assertEquals((CHUNKS - 2) * 100, status.getLast().getBytes());
        assertEquals(2, status.getLast().getDamaged());
        assertEquals(2, status.getWaitingCount());
    }

    @Test
    void whatIsWrittenDuringAPassIsLeftToTheNext() throws IOException {
        now = Instant.EPOCH.plusSeconds(1);
        ScrubProgress progress = ScrubProgress.load(directory);
        scrubber(progress).tick();
        assertEquals(0, progress.describe().getLast().getCopies());
        assertEquals(CHUNKS, progress.describe().getLast().getPosition());
    }

    @Test
    void thePassesBeginAnIntervalApart() throws IOException {
        ScrubProgress progress = ScrubProgress.load(directory);
        Scrubber scrubber = scrubber(progress);
        scrubber.tick();
        Instant first = now;
        now = first.plus(INTERVAL).minusSeconds(1);
        scrubber.tick();
        assertEquals(first, progress.lastBegan().orElseThrow());
        now = first.plus(INTERVAL);
        scrubber.tick();
        assertEquals(now, progress.lastBegan().orElseThrow());
    }

    @Test
    void aPassThatWasRequestedBeginsAtOnce() throws IOException {
        ScrubProgress progress = ScrubProgress.load(directory);
        Scrubber scrubber = scrubber(progress);
        scrubber.tick();
        now = now.plusSeconds(60);
        assertEquals(now, progress.begin(now));
        scrubber.tick();
        assertEquals(now, progress.lastBegan().orElseThrow());
    }

    @Test
    void aPassContinuesWhereItWasWhenTheNodeStopped() throws IOException {
        Instant began = now;
        found.endAfter = 7;
        store.damage(new ChunkId(7));
        scrubber(ScrubProgress.load(directory)).tick();
        ScrubProgress restarted = ScrubProgress.load(directory);
        assertEquals(began, restarted.runningSince().orElseThrow());
        assertEquals(new ChunkId(7), restarted.position());
        assertEquals(1, restarted.describe().getWaitingCount());
        bandwidth = new BackgroundBandwidth(1L << 40, System::nanoTime);
        now = now.plusSeconds(60);
        scrubber(restarted).tick();
        assertEquals(CHUNKS, restarted.describe().getLast().getCopies());
        assertEquals(began, restarted.lastBegan().orElseThrow());
        assertEquals(List.of(new ChunkId(7)), found.damaged);
    }

    @Test
    void aPassWaitsWhileTheLeaderDoesNotAcknowledgeWhatWasFound() throws IOException {
        ScrubProgress progress = ScrubProgress.load(directory);
        found.unreported = 1000;
        scrubber(progress).tick();
        assertTrue(progress.runningSince().isPresent());
        found.unreported = 0;
        scrubber(progress).tick();
        assertTrue(progress.runningSince().isEmpty());
    }

    @Test
    void aDamagedCopyCountsOnceAndIsRepairedOnce() {
        ScrubProgress progress = ScrubProgress.inMemory();
        var _ = progress.begin(now);
        progress.damaged(new ChunkId(5));
        progress.damaged(new ChunkId(5));
        progress.replaced(List.of(new ChunkId(4), new ChunkId(5)));
        progress.replaced(List.of(new ChunkId(5)));
        GetScrubReply status = progress.describe().build();
        assertEquals(1, status.getCurrent().getDamaged());
        assertEquals(1, status.getCurrent().getRepaired());
        assertEquals(0, status.getWaitingCount());
    }

    @Test
    void aPassNoticesRepairsThatWereNotSavedBeforeACrash() {
        ScrubProgress progress = ScrubProgress.inMemory();
        progress.damaged(new ChunkId(3));
        progress.damaged(new ChunkId(CHUNKS + 1));
        scrubber(progress).tick();
        assertEquals(0, progress.describe().getWaitingCount());
    }

    @Test
    void aDamagedFileOfThePositionBeginsANewPass() throws IOException {
        Files.writeString(directory.resolve("SCRUB"), "format: 1 current { began_mil\u0000");
        ScrubProgress progress = ScrubProgress.load(directory);
        assertTrue(progress.runningSince().isEmpty());
        scrubber(progress).tick();
        assertEquals(CHUNKS, ScrubProgress.load(directory).describe().getLast().getCopies());
    }

    private Scrubber scrubber(ScrubProgress progress) {
        return new Scrubber(store, found, progress, bandwidth, INTERVAL, () -> now);
    }

    private final class Found implements BadCopies {
        private final List<ChunkId> damaged = new ArrayList<>();
        private int unreported;
        /** The node closes when this chunk is found damaged. */
        private long endAfter;

        @Override
        public void damaged(ChunkId chunk) {
            damaged.add(chunk);
            if (chunk.value() == endAfter) {
                bandwidth.close();
            }
        }

        @Override
        public void missing(ChunkId chunk) {
            throw new AssertionError(chunk + " was deleted, and counts as missing");
        }

        @Override
        public int unreported() {
            return unreported;
        }
    }

    @Test
    void aPassIsOverdueWhenTheNextOneShouldHaveEnded() {
        ScrubProgress progress = ScrubProgress.inMemory();
        Duration interval = Duration.ofDays(14);
        Instant begin = Instant.ofEpochSecond(1_000_000);
        assertEquals(0, progress.figures(interval, begin).getScrubOverdueMillis());
        var _ = progress.begin(begin);
        assertEquals(
                1000,
                progress.figures(interval, begin.plus(interval).plusSeconds(1)).getScrubOverdueMillis());
        progress.damaged(new ChunkId(7));
        ScrubPass ended = progress.end(begin.plusSeconds(10));
        assertEquals(1, ended.getDamaged());
        Instant due = begin.plus(interval).plus(interval);
        assertEquals(0, progress.figures(interval, due).getScrubOverdueMillis());
        assertEquals(1000, progress.figures(interval, due.plusSeconds(1)).getScrubOverdueMillis());
        assertEquals(1, progress.figures(interval, due).getDamagedWaiting());
        progress.replaced(List.of(new ChunkId(7)));
        assertEquals(0, progress.figures(interval, due).getDamagedWaiting());
        assertEquals(1, progress.figures(interval, due).getDamagedCopies());
    }
}
