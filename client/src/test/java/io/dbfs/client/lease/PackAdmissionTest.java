package io.dbfs.client.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.common.ClusterId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PackAdmissionTest {
    private static final ClusterId CLUSTER = new ClusterId(1);

    private long seconds;
    private final PackAdmission admission = new PackAdmission(() -> TimeUnit.SECONDS.toNanos(seconds));

    private long failAndAwaitAdmission() {
        long start = seconds;
        admission.failed(CLUSTER);
        while (!admission.admits(CLUSTER)) {
            seconds++;
            admission.chunkStored(CLUSTER);
        }
        return seconds - start;
    }

    @Test
    void aClusterMustFirstStoreAChunk() {
        admission.chunkStored(new ClusterId(2));

        assertFalse(admission.admits(CLUSTER));
    }

    @Test
    void theBackoffGrowsUntilPacksSucceedForAWhile() {
        admission.chunkStored(CLUSTER);

        assertEquals(
                List.of(2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L, 600L),
                Stream.generate(this::failAndAwaitAdmission).limit(10).toList());
        seconds += 60;
        assertEquals(2, failAndAwaitAdmission());
    }
}
