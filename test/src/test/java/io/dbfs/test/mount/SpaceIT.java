package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a system stores at rest, measured on the disks of its nodes. */
@Timeout(1200)
final class SpaceIT {
    private static final Duration AT_REST = Duration.ofMinutes(1);
    private static final int FILES = 4000;
    private static final int FILE_BYTES = 30_000;
    private static final String CHECKSUM = "cat d/* | sha256sum";

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init") // Each test starts it, with options of its own.
    private Deployment system;

    @AfterEach
    void stop() {
        if (system != null) {
            system.close();
        }
    }

    private String run(String script) {
        return Shell.run(system.mount(), script).strip();
    }

    private void dbfs(String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), () -> result.out() + result.err());
    }

    /** The total size of the nodes' files whose paths match a pattern. */
    private long bytes(String pattern) {
        return Long.parseLong(run("{ find " + directory + " -xdev -type f -path '" + pattern
                + "' -printf '%s\\n' 2>/dev/null || true; } | awk '{ sum += $1 } END { printf \"%.0f\", sum }'"));
    }

    private void awaitStoredWithin(long liveBytes) {
        dbfs("gc");
        Await.until("at most 1.25 times the live bytes are stored", AT_REST, () -> {
            long stored = bytes("*/chunks/*/*");
            assertTrue(stored >= 2 * liveBytes && stored <= 2.5 * liveBytes, stored + " bytes for " + liveBytes);
            return true;
        });
    }

    private void assertUnchanged(String checksum) {
        system.remount();
        assertEquals(checksum, run(CHECKSUM));
        dbfs("fsck");
    }

    @Test
    void smallFilesLeaveTheMetadataEvenIfTheLeaderIsKilled() throws IOException {
        system = Deployment.start(directory, 1, 3);
        Path local = Files.createDirectory(directory.resolve("local"));
        Shell.run(
                local,
                "mkdir d; head -c " + FILES * FILE_BYTES + " /dev/urandom | split -a 4 -d -b " + FILE_BYTES + " - d/");
        run("mkdir d; cp " + local + "/d/* d; sync d");
        String checksum = Shell.run(local, CHECKSUM).strip();

        ServerProcess leader = system.leadingNode();
        dbfs("gc");
        Await.until("packing has begun", AT_REST, () -> bytes("*/chunks/*/*") > 0);
        leader.kill();
        leader.start();
        system.awaitHealthy();
        awaitStoredWithin((long) FILES * FILE_BYTES);

        Await.until("each node's state has at most 1 KiB for each file", AT_REST, () -> {
            long state = bytes("*/main[0-9]/state/*.sst");
            assertTrue(state > 0 && state <= 3L * FILES * 1024, state + " bytes");
            return true;
        });
        assertUnchanged(checksum);

        run("rm d/*[0-2]");
        checksum = Shell.run(local, "rm d/*[0-2]; " + CHECKSUM).strip();
        Await.until(
                "the files are released",
                AT_REST,
                () -> system.dbfs("status").out().contains("2800 files"));
        awaitStoredWithin(2800L * FILE_BYTES);
        assertUnchanged(checksum);
    }

    @Test
    void holesAndOverwritesFreeTheirSpace() throws IOException {
        // A commit after the usual delay would end a chunk at an arbitrary offset, which changes the exact waste.
        system = Deployment.start(directory, 1, 3, "commit_delay=1m");
        run("""
                mkdir d; head -c 64M /dev/urandom >d/image; sync d/image
                for at in $(seq 0 63); do
                  fallocate --punch-hole --offset ${at}M --length 256K d/image
                  dd if=/dev/urandom of=d/image bs=128K seek=$((8 * at + 4)) count=1 conv=notrunc status=none
                done
                sync d/image""");
        String checksum = run(CHECKSUM);
        Await.until("status shows the waste", AT_REST, () -> {
            String status = system.dbfs("status").out();
            assertTrue(status.contains("48.0 MiB reclaimable"), status);
            return true;
        });

        awaitStoredWithin(48 << 20);

        assertUnchanged(checksum);
    }
}
