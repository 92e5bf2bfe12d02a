package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A mount is paused until its directory lease has expired, and another mount changes the directory meanwhile. */
final class PausedLeaseHolderIT {
    @Test
    void aPausedMountLosesNoClosedFile() throws IOException {
        Deployment system = DefaultSystem.get();
        try (MountProcess paused = system.anotherMount("paused")) {
            long daemon = paused.process().pid();
            // Shell builtins, so that the last files are still in the journal when the daemon stops.
            Shell.run(
                    paused.path(),
                    "mkdir out; sync .; for i in {1..300}; do echo $i >out/$i; done; echo mine >out/taken; cd /; kill -STOP "
                            + daemon);
            try {
                assumeTrue(
                        Shell.run(system.mount(), "echo theirs >>out/taken; cat out/taken")
                                .equals("theirs\n"),
                        "the journal was flushed before the pause");
            } finally {
                paused.process().resume();
            }

            Shell.run(paused.path(), "sync out && cat out/{1..300} | cmp - <(seq 300) && grep -qx theirs out/taken");
            Shell.run(
                    system.mount(),
                    "cat out/{1..300} | cmp - <(seq 300) && grep -qx mine lost+found/0/*/$(stat -c %i out)/taken");
            Await.until(
                    "the saved file is reported",
                    Duration.ofMinutes(1),
                    () -> system.dbfs("health").out().contains("directory /lost+found/0/"));
            Shell.run(system.mount(), "rm -r lost+found; sync .");
            Await.until(
                    "the finding is gone",
                    Duration.ofMinutes(1),
                    () -> !system.dbfs("health").out().contains("FILES_RECOVERED"));
        }
    }
}
