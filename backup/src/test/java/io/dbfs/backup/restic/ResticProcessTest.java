package io.dbfs.backup.restic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.proto.RepositorySecrets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ResticProcessTest {
    private static ResticProcess command(String... arguments) {
        return new ResticProcess(
                new RepositoryAccess(
                        "/unused",
                        RepositorySecrets.newBuilder().setPassword("unused").build()),
                new Cancellation(),
                List.of(arguments));
    }

    /** Returns a restic that silently waits for a password. */
    private static ResticProcess hanging() {
        ResticProcess restic = command("snapshots", "--no-lock", "--password-file", "/dev/stdin");
        restic.builder.redirectInput(ProcessBuilder.Redirect.PIPE);
        return restic;
    }

    @Test
    void aSilentProcessIsStoppedOnlyOnceItsDiskIsFull() {
        ResticProcess restic = hanging();
        AtomicInteger probes = new AtomicInteger();
        restic.watch(new FullDiskWatch(Duration.ZERO, () -> probes.incrementAndGet() == 3));

        CommandFailure failure = assertThrows(CommandFailure.class, restic::complete);

        assertTrue(failure.toString().contains("no space is left"), failure::toString);
        assertEquals(3, probes.get());
    }

    @Test
    void theTimeoutAlsoAppliesIfTheDiskDoesNotRespond() {
        ResticProcess restic = hanging();
        CompletableFuture<Boolean> isFull = new CompletableFuture<>();
        restic.watch(new FullDiskWatch(Duration.ZERO, isFull::join));
        restic.limitTime(Duration.ofSeconds(1));
        try {
            CommandFailure failure = assertThrows(CommandFailure.class, restic::complete);
            assertTrue(failure.toString().contains("it does not respond"), failure::toString);
        } finally {
            isFull.complete(false);
        }
    }

    @Test
    void theTimeoutAlsoAppliesToOutputThatOutlastsTheProcess() {
        ResticProcess restic = command("version", "--no-lock");
        restic.limitTime(Duration.ofSeconds(1));
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try {
            CommandFailure failure = assertThrows(CommandFailure.class, () -> restic.run(line -> released.join()));
            assertTrue(failure.toString().contains("it does not respond"), failure::toString);
        } finally {
            released.complete(true);
        }
    }
}
