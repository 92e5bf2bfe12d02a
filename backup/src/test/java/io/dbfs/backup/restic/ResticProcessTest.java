package io.dbfs.backup.restic;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.proto.RepositorySecrets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ResticProcessTest {
    @Test
    void theTimeoutAlsoAppliesToOutputThatOutlastsTheProcess() {
        ResticProcess restic = new ResticProcess(
                new RepositoryAccess(
                        "/unused",
                        RepositorySecrets.newBuilder().setPassword("unused").build()),
                new Cancellation(),
                List.of("version", "--no-lock"));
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
