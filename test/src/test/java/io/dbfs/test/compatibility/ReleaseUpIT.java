package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.csi.CsiDriver;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.services.VolumeCaller;
import io.grpc.Status;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code dbfs up} as a process on the data of release 0.1.0. {@link ReleaseDataTest} opens the data of all releases in-process. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
final class ReleaseUpIT {
    @TempDir
    Path scratch;

    private Path mount;
    private Path release;

    @BeforeEach
    void unpack() throws IOException, URISyntaxException {
        mount = Files.createDirectory(scratch.resolve("mnt"));
        release = Path.of(
                Objects.requireNonNull(getClass().getResource("/release/0.1.0")).toURI());
        Shell.run(scratch, "tar xzf '" + release.resolve("data.tar.gz") + "'");
    }

    @AfterEach
    void takeDown() {
        DbfsCommand.run("down", mount.toString());
        Shell.tryRun(Path.of("/"), Duration.ofSeconds(20), "fusermount -uz '" + mount + "' 2>/dev/null || true");
    }

    @Test
    void dataOfThePreviousReleaseIsReadBeforeAndAfterTheUpgradeIsFinalized() throws IOException {
        String expected = Files.readString(release.resolve("files"));
        up();
        assertEquals(expected, describe());
        assertTrue(identity().startsWith("format 2\n"), "the previous release can still open it");
        assertTrue(list().err().contains("dbfs upgrade finalize"), list().err());
        assertNeedsFinalizing("snapshot", "create", "early", "--supernodes", "127.0.0.1:19901");
        assertNeedsFinalizing("quota", "set", mount.toString(), "--bytes", "1G");

        Await.until(
                "the upgrade is finalized",
                Duration.ofMinutes(1),
                () -> DbfsCommand.run("upgrade", "finalize", mount.toString()).status() == 0);
        Await.until("the cluster has followed", Duration.ofMinutes(1), () -> {
            DbfsCommand.Result status = DbfsCommand.run("upgrade", "status", mount.toString());
            return status.out().contains("feature level " + FeatureLevel.NEWEST)
                    && !status.out().contains("still at");
        });
        assertTrue(
                identity().startsWith("format " + DataDirectory.FORMAT_VERSION + "\n"),
                "the previous release refuses it");
        assertEquals(expected, describe());

        assertEquals(0, list().status(), list().err());
        assertOwnersAreFound();
        Await.until(
                "the totals of the old files equal a traversal",
                Duration.ofMinutes(1),
                () -> DbfsCommand.run("quota", "get", mount.toString(), "--json")
                                .out()
                                .matches("(?s).*\"used_bytes\": ?[1-9].*")
                        && totals().equals(totals("--scan")));

        // Names in a directory of the previous release, and one that it still had to release.
        Shell.run(
                mount, "for i in $(seq 50); do echo new > many/new$i; done && rm many/f1 many/new* && ls many | wc -l");
        Shell.run(
                mount,
                "echo 'file 1' > many/f1 && mkdir fresh && mv many/f2 fresh/ && mv fresh/f2 many/ && rmdir fresh");
        assertEquals(0, DbfsCommand.run("down", mount.toString()).status());
        up();
        Shell.run(mount, "test \"$(ls many | wc -l)\" = 38 && test \"$(cat many/f1)\" = 'file 1'");
    }

    @Test
    void aVolumeIsCreatedBeforeTheUpgradeIsFinalizedAndLimitedAfterwards() throws IOException {
        up();
        Path socket = scratch.resolve("csi.sock");
        CsiDriver.SystemContact system = new CsiDriver.SystemContact(List.of("127.0.0.1:19901"), Optional.empty());
        CsiDriver driver =
                CsiDriver.start(new CsiDriver.Config(socket, "/volumes", Optional.of(system), Optional.empty()));
        try (driver;
                VolumeCaller caller = new VolumeCaller(socket)) {
            assertEquals(4096, caller.create("v", 4096).getCapacityBytes());
            VolumeCaller.refused(Status.Code.UNAVAILABLE, () -> caller.expand("v", 8192, 0));
            Await.until(
                    "the upgrade is finalized",
                    Duration.ofMinutes(1),
                    () -> DbfsCommand.run("upgrade", "finalize", mount.toString())
                                    .status()
                            == 0);
            assertEquals(8192, caller.expand("v", 8192, 0));
        }
        String file = Files.write(scratch.resolve("large"), new byte[20 << 20]).toString();
        Supplier<DbfsCommand.Result> put =
                () -> DbfsCommand.run("put", "--at", "127.0.0.1:19903", file, "/volumes/v/large");
        Await.until("the gateway enforces the quota", Duration.ofMinutes(1), () -> {
            Files.deleteIfExists(mount.resolve("volumes/v/large"));
            return put.get().err().contains("EDQUOT");
        });
        DbfsCommand.Result refused = put.get();
        assertEquals(1, refused.status());
        assertEquals(1, refused.err().lines().count(), refused.err());
        assertTrue(refused.err().contains("/volumes/v/large: the quota of"), refused.err());
    }

    private static void assertNeedsFinalizing(String... command) {
        DbfsCommand.Result refused = DbfsCommand.run(command);
        assertEquals(1, refused.status(), refused.err());
        assertEquals(1, refused.err().lines().count(), refused.err());
        assertTrue(refused.err().contains("dbfs upgrade finalize"), refused.err());
    }

    private String totals(String... options) {
        DbfsCommand.Result du = DbfsCommand.run(
                Stream.concat(Stream.of("du", mount.toString(), "--depth", "0", "--json"), Stream.of(options))
                        .toArray(String[]::new));
        assertEquals(0, du.status(), du.err());
        return du.out();
    }

    /** By walks until the old names are indexed, and then by the index. */
    private void assertOwnersAreFound() {
        String walked = Shell.run(mount, "find . -mindepth 1 -user 0 | sed 's/^.//' | LC_ALL=C sort");
        assertTrue(walked.contains("/many/f1\n"), walked);
        assertEquals(walked.strip(), ownedByRoot());
        Path log = scratch.resolve("data/log/dbfs.log");
        Await.until(
                "the old names are indexed",
                Duration.ofMinutes(1),
                () -> Files.readString(log).contains("all names of the previous release are indexed"));
        assertEquals(walked.strip(), ownedByRoot());
    }

    private static String ownedByRoot() {
        DbfsCommand.Result owned = DbfsCommand.run("ls", "--at", "127.0.0.1:19903", "--user", "0");
        assertEquals(0, owned.status(), owned.err());
        return owned.out().lines().filter(line -> line.startsWith("/")).sorted().collect(Collectors.joining("\n"));
    }

    private void up() {
        DbfsCommand.Result up = DbfsCommand.run(
                "up", mount.toString(), "--data", scratch.resolve("data").toString(), "--daemon");
        assertEquals(0, up.status(), up.err());
    }

    /** As a program without a mount, at the address that the data directory gives to its first node. */
    private static DbfsCommand.Result list() {
        return DbfsCommand.run("ls", "--at", "127.0.0.1:19903", "/");
    }

    private String describe() {
        return Shell.run(Path.of("/"), "bash '" + release.resolve("describe") + "' '" + mount + "'");
    }

    private String identity() throws IOException {
        return Files.readString(scratch.resolve("data/supernode/IDENTITY"));
    }
}
