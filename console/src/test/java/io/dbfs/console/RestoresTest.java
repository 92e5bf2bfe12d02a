package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Polling;
import io.dbfs.files.RestoreProgress;
import io.grpc.Context;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class RestoresTest {
    private static final RestoreProgress HALF =
            RestoreProgress.newBuilder().setFiles(5).build();
    private static final RestoreProgress ALL =
            RestoreProgress.newBuilder().setFiles(10).setDone(true).build();

    private final Restores restores = new Restores(Duration.ZERO);

    @AfterEach
    void close() {
        restores.close();
    }

    /** Starts a restore that reports some progress, and then ends with {@code result} or is cancelled. */
    private String start(CompletableFuture<RestoreProgress> result) {
        String state = restores.start(progress -> {
            Context.current()
                    .addListener(
                            cancelled -> result.completeExceptionally(Status.CANCELLED.asException()), Runnable::run);
            progress.accept(HALF);
            try {
                return result.join();
            } catch (CompletionException e) {
                throw Status.fromThrowable(e).asRuntimeException();
            }
        });
        return JsonParser.parseString(state).getAsJsonObject().get("id").getAsString();
    }

    private void await(String id, String state) {
        String expected = "{\"id\":\"" + id + "\"," + state.replace('\'', '"');
        assertTrue(Polling.await(() -> restores.list().contains(expected), Duration.ofSeconds(30)), restores::list);
    }

    @Test
    void aLongRestoreReportsItsProgressAndResult() {
        CompletableFuture<RestoreProgress> succeeding = new CompletableFuture<>();
        CompletableFuture<RestoreProgress> failing = new CompletableFuture<>();
        String first = start(succeeding);
        String second = start(failing);
        await(first, "'state':'running','error':null,'files':5");

        succeeding.complete(ALL);
        failing.completeExceptionally(
                Status.PERMISSION_DENIED.withDescription("no access").asException());

        await(first, "'state':'done','error':null,'files':10");
        await(second, "'state':'failed','error':'no access'");
    }

    @Test
    void theLimitIsFreedByCancellingAndTheSessionCancelsTheRest() {
        String first = start(new CompletableFuture<>());
        String second = start(new CompletableFuture<>());
        assertThrows(ConsoleRefusal.class, () -> start(new CompletableFuture<>()));
        assertThrows(ConsoleRefusal.class, () -> restores.cancel("unknown"));

        assertTrue(restores.cancel(first).contains(first));
        await(first, "'state':'cancelled'");
        await(second, "'state':'running'");
        String third = start(new CompletableFuture<>());

        restores.close();
        await(second, "'state':'cancelled'");
        await(third, "'state':'cancelled'");
    }

    @Test
    void onlyTheLatestRestoresAreListed() {
        try (Restores waiting = new Restores(Duration.ofMinutes(1))) {
            for (int i = 0; i < 30; i++) {
                assertTrue(waiting.start(progress -> ALL).contains("\"done\""));
            }
            assertEquals(
                    20, JsonParser.parseString(waiting.list()).getAsJsonArray().size());
        }
    }
}
