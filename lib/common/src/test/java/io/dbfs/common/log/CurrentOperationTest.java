package io.dbfs.common.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.dbfs.testing.Concurrently;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CurrentOperationTest {
    @Test
    void aTaskOfAnotherThreadBelongsToTheSameOperation() {
        CompletableFuture<String> seen = new CompletableFuture<>();
        CurrentOperation.run(0xabL, () -> {
            Runnable task = CurrentOperation.carry(() -> seen.complete(CurrentOperation.text()));
            Concurrently.run(task).join();
        });
        assertEquals("00000000000000ab", seen.join());
        assertEquals("", CurrentOperation.text());
    }

    @Test
    void workOfNoOperationIsNotWrapped() {
        Runnable task = () -> {};
        assertSame(task, CurrentOperation.carry(task));
    }
}
