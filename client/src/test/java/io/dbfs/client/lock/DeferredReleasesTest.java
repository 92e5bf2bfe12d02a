package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class DeferredReleasesTest {
    @Test
    void inquiriesDoNotAccumulateWhileTheReleaseThreadsAreBlocked() {
        List<Runnable> queued = new ArrayList<>();
        AtomicInteger answers = new AtomicInteger();
        DeferredReleases releases =
                new DeferredReleases(new LockTimeouts(Duration.ofMinutes(1), false, System::nanoTime), queued::add);
        releases.add(InodeId.ROOT, new CompletableFuture<>(), () -> fail("the data is not committed"));

        for (int round = 1; round <= 2; round++) {
            for (int i = 0; i < 1000; i++) {
                releases.sendReadyBefore(InodeId.ROOT, answers::incrementAndGet);
            }
            assertEquals(64, queued.size());
            queued.forEach(Runnable::run);
            queued.clear();
            assertEquals(round * 1000, answers.get());
        }
    }
}
