package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/** Runs independent steps of a test at the same time. Returns when all have ended, and reports every failure. */
public final class Concurrently {
    private Concurrently() {}

    public static void run(Runnable... steps) {
        forEach(List.of(steps), Runnable::run);
    }

    public static <T> void forEach(List<T> items, Consumer<T> step) {
        List<CompletableFuture<Void>> running = items.stream()
                .map(item -> CompletableFuture.runAsync(() -> step.accept(item), task -> new Thread(task).start()))
                .toList();
        assertAll(running.stream().map(Concurrently::outcome));
    }

    private static Executable outcome(CompletableFuture<Void> step) {
        return () -> {
            try {
                step.join();
            } catch (CompletionException e) {
                throw e.getCause() == null ? e : e.getCause();
            }
        };
    }
}
