package io.dbfs.cluster.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.common.ChunkId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CopyVerifierTest {
    private final MemoryChunkStore store = new MemoryChunkStore(InstantSource.system(), 1 << 30);
    private final ScrubProgress progress = ScrubProgress.inMemory();
    private final Reported reported = new Reported(new ArrayList<>());
    private final CopyVerifier verifier = new CopyVerifier(store, reported, progress);

    @Test
    void aChunkThatIsExpectedToBeMissingIsReportedButNotCounted() {
        verifier.verifyAll(List.of(1L, 2L, 3L), 2, _ -> {});

        assertEquals(List.of(1L, 2L, 3L), reported.chunks());
        assertEquals(1, counted());
    }

    @Test
    void damageIsCountedEvenIfTheChunkIsExpectedToBeMissing() {
        ChunkBytes.write(store, new ChunkId(1), ChunkBytes.random(1, 100));
        store.damage(new ChunkId(1));

        verifier.verifyAll(List.of(1L), 1, _ -> {});

        assertEquals(1, counted());
    }

    private long counted() {
        return progress.figures(Duration.ofDays(1), Instant.EPOCH).getDamagedCopies();
    }

    private record Reported(List<Long> chunks) implements BadCopies {
        @Override
        public void damaged(ChunkId chunk) {
            chunks.add(chunk.value());
        }

        @Override
        public void missing(ChunkId chunk) {
            chunks.add(chunk.value());
        }

        @Override
        public int unreported() {
            return chunks.size();
        }
    }
}
