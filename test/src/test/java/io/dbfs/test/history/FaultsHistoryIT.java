package io.dbfs.test.history;

import io.dbfs.common.security.Role;
import io.dbfs.test.harness.Deployment;
import io.dbfs.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs make random calls while servers are killed, stopped and paused, and the recorded history must be right.
 * {@link CombinedFaultsHistoryIT} is the long run.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class FaultsHistoryIT {
    private static final int PROGRAMS = 4;
    private static final int SERVERS_OF_A_KIND = 3;
    private static final long FIXED_SEED = 1;
    private static final Duration DURATION = Duration.ofSeconds(60);

    @TempDir
    Path scratch;

    @Test
    void theHistoryOfAFixedSeedIsRight() throws Exception {
        check(FIXED_SEED);
    }

    /** {@code scripts/explore} supplies fresh seeds. */
    @Test
    @Tag("long")
    void theHistoryOfTheSeedOfTheRunIsRight() throws Exception {
        check(Seeds.ofRun());
    }

    private void check(long seed) throws Exception {
        try (Deployment deployment = Deployment.start(scratch, SERVERS_OF_A_KIND, SERVERS_OF_A_KIND)) {
            record(deployment, seed);
            deployment.restart();
        }
    }

    private static void record(Deployment deployment, long seed) throws Exception {
        RecordedSystem system = new RecordedSystem(
                deployment.supernodeAddresses(),
                "history",
                false,
                deployment.security().open(Role.MOUNT));
        HistoryRecorder recorder =
                new HistoryRecorder(PROGRAMS, seed, process -> system.mount(process, MountLayers.NONE));
        recorder.requireRight(recorder.recordDuring(new RandomFaults(deployment, seed, DURATION)));
    }
}
