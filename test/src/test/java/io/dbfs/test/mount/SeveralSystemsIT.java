package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host has mounted two systems, "first" and "second". A path inside a mount selects the system of that mount. */
@Timeout(240)
final class SeveralSystemsIT {
    private static final List<String> SYSTEMS = List.of("first", "second");

    @TempDir
    static Path scratch;

    @BeforeAll
    static void start() throws IOException {
        for (String system : SYSTEMS) {
            Path mount = Files.createDirectory(scratch.resolve(system));
            DbfsCommand.Result up = DbfsCommand.run("up", mount.toString(), "--data", mount + ".data", "--daemon");
            assertEquals(0, up.status(), up.err());
        }
        Shell.run(scratch, "mkdir second/only && echo text > second/only/file && sync second/only/file second/only");
        output("snapshot create early --supernodes " + supernodeOf("second"));
    }

    private static String supernodeOf(String system) throws IOException {
        return RunDirectory.ofThisUser()
                .find(scratch.resolve(system))
                .orElseThrow()
                .supernodes()
                .get(0);
    }

    @AfterAll
    static void stop() {
        for (String system : SYSTEMS) {
            DbfsCommand.run("down", scratch.resolve(system).toString());
            Shell.tryRun(scratch, Duration.ofSeconds(20), "fusermount -uz " + system + " 2>/dev/null || true");
        }
    }

    /** Runs a command line in which "@" stands for the directory that contains the mount points. */
    private static DbfsCommand.Result run(String line) {
        return DbfsCommand.runInProcess(
                scratch.resolve("no-certificates"),
                line.replace("@", scratch.toString()).split(" ", -1));
    }

    private static String output(String line) {
        DbfsCommand.Result result = run(line);
        assertEquals(0, result.status(), () -> "dbfs " + line + ": " + result.err());
        return result.out();
    }

    /** Only the second system has these paths, so a command fails if it asks the first one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "du @/second/only",
                "du @/second/only --scan",
                "info @/second/only/file",
                "why @/second/only/file",
                "scrub @/second/only/file",
                "quota get @/second/only",
                "policy show @/second/only",
                "snapshot diff early @/second/only",
                "snapshot restore early @/second/only --to @/second/restored",
                "versions @/second/only/file",
                "ls @/second/only",
                "stat @/second/only/f*",
                "cat @/second/only/file",
                "tag @/second/only/file state=final",
                "mkdir @/second/only/sub",
                "watch @/second/only --no-follow"
            })
    void aPathInsideAMountSelectsItsSystem(String line) {
        var _ = output(line);
    }

    @Test
    void aSearchBelowAMountSelectsItsSystem() {
        for (String line : List.of("find @/second/only --fresh", "find file --below @/second/only --fresh")) {
            Await.until(line, Duration.ofSeconds(15), () -> output(line).contains("/only/file"));
        }
    }

    @Test
    void theLocalOperandsOfACopySelectNothing() {
        output("get @/second/only/file @/first/downloaded");
        output("put @/first/downloaded @/second/uploaded");

        assertEquals("text\ntext\n", Shell.run(scratch, "cat first/downloaded second/uploaded"));
    }

    @Test
    void pathsInDifferentSystemsAreRefused() {
        DbfsCommand.Result refused = run("mv @/second/only/file @/first/moved");

        assertEquals(2, refused.status(), refused.err());
        assertTrue(refused.err().contains("different systems"), refused.err());
    }

    @Test
    void aPathInDbfsStillNeedsAnExplicitSystem() {
        assertTrue(run("du /only").err().contains("several systems are mounted"));
        assertTrue(output("du /only @/second").contains("/only"));
    }

    @Test
    void aHostThatHasJoinedAnotherSystemDoesNotChangeThatOne() throws IOException {
        Shell.run(scratch, "touch first/same second/same && sync first second");
        Path home = scratch.resolve("home");
        Path settings = Files.createDirectories(home.resolve(".config/dbfs")).resolve("client.yaml");
        String gateway = Shell.run(scratch, "grep -oP '^node-1 \\K[^/]+' first.data/addresses");
        Files.writeString(
                settings, "supernodes: [" + supernodeOf("first") + "]\ngateways: [" + gateway.strip() + "]\n");

        String realHome = System.setProperty("user.home", home.toString());
        try {
            output("du @/second/only");
            output("rm @/second/same");
            output("stat /same");
        } finally {
            System.setProperty("user.home", realHome);
        }
        assertEquals("first/same\n", Shell.run(scratch, "find first second -name same"));
    }
}
