package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.InodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class LockEndingsTest {
    private static final InodeId FILE = new InodeId(12);
    private static final int ROUNDS = 1_000;

    /** A refused request is repeated only if a release is in progress or the counter has changed. */
    @Test
    void aReleaseIsCountedBeforeItIsNoLongerInProgress() {
        LockEndings endings = new LockEndings();
        ExecutorService releaser = Executors.newSingleThreadExecutor();
        int missed = 0;
        try {
            for (int round = 0; round < ROUNDS; round++) {
                CompletableFuture<Void> ending = endings.begin(FILE);
                long before = endings.changes(FILE);
                CompletableFuture<Void> released = CompletableFuture.runAsync(() -> ending.complete(null), releaser);
                while (!endings.isEmpty()) {
                    Thread.onSpinWait();
                }
                missed += endings.changes(FILE) == before ? 1 : 0;
                released.join();
            }
        } finally {
            releaser.shutdown();
        }
        assertEquals(0, missed);
    }
}
