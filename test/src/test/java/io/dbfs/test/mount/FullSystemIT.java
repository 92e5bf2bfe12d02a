package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.raft.jraft.ReplicaSpace;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.SmallDisks;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system on small disks, with the default reserves, is restarted while all of them are full. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class FullSystemIT {
    private static final int DISK_MEGABYTES = 180;
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @TempDir
    Path scratch;

    @Test
    void deletingASnapshotFreesAFullSystemAfterARestart() throws IOException {
        SmallDisks disks = SmallDisks.mount(scratch, DISK_MEGABYTES, List.of("supernode1", "main1", "main2"));
        try (disks;
                Deployment system = Deployment.start(scratch, 1, 2)) {
            Shell.run(system.mount(), "touch next && sync next");
            assertFull(write(system, "held", DISK_MEGABYTES));
            long free = scratch.resolve("main1").toFile().getUsableSpace();
            dbfs(system, "snapshot", "create", "full");
            Shell.run(scratch, "fallocate -l $(($(df --output=avail -m supernode1 | tail -1) - 16))M supernode1/other");

            system.killEverything();
            system.startEverything();

            assertTrue(free > ReplicaSpace.RESERVE_BYTES_MIN * 3 / 4, "chunks have left " + free + " bytes");
            Shell.run(system.mount(), "rm held");
            assertFull(write(system, "next", 40));
            dbfs(system, "snapshot", "delete", "full");
            Await.until(
                    "the space returns",
                    DEADLINE,
                    () -> write(system, "next", 40).status() == 0);
        }
    }

    private static Shell.Result write(Deployment system, String name, int megabytes) {
        return Shell.tryRun(
                system.mount(), DEADLINE, "dd if=/dev/urandom of=" + name + " bs=1M conv=fsync count=" + megabytes);
    }

    private static void assertFull(Shell.Result written) {
        assertTrue(written.output().contains("No space left on device"), written.output());
    }

    private static void dbfs(Deployment system, String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), result::err);
    }
}
