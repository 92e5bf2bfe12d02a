package io.dbfs.testing;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs each task on a new thread. The JVM's common pool can have a single thread, so a task that blocks would delay all others. */
public final class Concurrently {
    private Concurrently() {}

    public static CompletableFuture<Void> run(Runnable task) {
        return CompletableFuture.runAsync(task, Concurrently::start);
    }

    public static <T> CompletableFuture<T> supply(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, Concurrently::start);
    }

    private static void start(Runnable task) {
        Thread.ofPlatform().daemon().start(task);
    }
}
