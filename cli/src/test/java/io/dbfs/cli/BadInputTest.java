package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.ExitCode;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invalid input is reported in one line, with an exit status for scripts. */
class BadInputTest {

    @TempDir
    Path directory;

    private Path mountPoint;

    @BeforeEach
    void makeMountPoint() throws IOException {
        mountPoint = Files.createDirectory(directory.resolve("mnt"));
    }

    @Test
    void aCommandIsMissingOrUnknown() {
        refused(ExitCode.USAGE, "a command is missing");
        refused(ExitCode.USAGE, "unknown command frobnicate (see: dbfs --help)", "frobnicate");
        refused(ExitCode.USAGE, "unknown command statsu; did you mean stat or status?", "statsu");
        refused(ExitCode.USAGE, "unknown command lsit; did you mean list?", "node", "lsit");
        refused(ExitCode.USAGE, "unknown option --deamon; did you mean --daemon?", "up", "--deamon", "/mnt");
        refused(ExitCode.USAGE, "unexpected argument: /b", "up", "/a", "/b");
        refused(ExitCode.USAGE, "check, keys or prepare", "config");
        refused(ExitCode.USAGE, "DIR", "up");
        refused(ExitCode.USAGE, "SUPERNODES and DIR", "mount");
        refused(ExitCode.USAGE, "a file is missing", "scrub");
    }

    @Test
    void errorsOfTheParserAreWordedLikeThoseOfCommands() {
        refused(ExitCode.USAGE, "dbfs: too few arguments (expected: SOURCE... TARGET)", "mv", "/a");
        refused(ExitCode.USAGE, "dbfs: specify one of: --for=TIME | --end", "node", "maintenance", "a");
        refused(ExitCode.USAGE, "dbfs: --limit: x (expected: a whole number)", "find", "--limit", "x");
        refused(ExitCode.USAGE, "(expected: a smaller number)", "find", "--limit", "99999999999");
        refused(ExitCode.USAGE, "dbfs: SHELL: csh (expected: one of bash, zsh, fish)", "completion", "csh");
        refused(ExitCode.USAGE, "dbfs: --json: perhaps (expected: true or false)", "status", "--json=perhaps");
        refused(ExitCode.USAGE, "dbfs: unknown command nope (", "help", "nope");
    }

    @Test
    void aBenchmarkNamesTheDirectoryThatIsMissing() {
        Path missing = directory.resolve("missing");
        refused(ExitCode.FAILED, missing + ": no such file or directory", "bench", missing.toString());
    }

    @Test
    void aMountPointIsMissingNotEmptyOrNoDirectory() throws IOException {
        Path data = directory.resolve("data");
        refused(
                ExitCode.FAILED,
                "does not exist",
                "up",
                directory.resolve("gone").toString(),
                "--data",
                data + "");
        Path file = Files.writeString(directory.resolve("file"), "x");
        refused(ExitCode.FAILED, "not a directory", "up", file.toString(), "--data", data.toString());
        Files.writeString(mountPoint.resolve("here"), "x");
        refused(ExitCode.FAILED, "not empty", "up", mountPoint.toString(), "--data", data.toString());
        assertTrue(Files.notExists(data), "nothing is made before the mount point is known to be good");
    }

    @Test
    void anOptionOrAnAddressIsWrong() {
        refused(ExitCode.USAGE, "nonsense=3", "mount", "127.0.0.1:1", mountPoint.toString(), "-o", "nonsense=3");
        refused(ExitCode.USAGE, "write_buffer=", "mount", "127.0.0.1:1", mountPoint.toString(), "-o", "nonsense");
        refused(ExitCode.USAGE, "HOST:PORT", "mount", "127.0.0.1:", mountPoint.toString());
        refused(ExitCode.USAGE, "HOST:PORT", "status", "--supernodes", "non/sense");
        refused(ExitCode.USAGE, "--supernodes: 12700.0.1:1", "status", "--supernodes", "12700.0.1:1");
    }

    @Test
    void aKeyIsUnknownOrItsValueWrong() throws IOException {
        refused(ExitCode.USAGE, "config.yaml:3: colour: unknown key", "config", "check", config("colour: red"));
        refused(
                ExitCode.USAGE,
                "election_timeout: 5 parsecs (expected: a time",
                "config",
                "check",
                config("election_timeout: 5 parsecs"));
        refused(
                ExitCode.USAGE,
                "no such file",
                "supernode",
                "-c",
                directory.resolve("gone").toString());
    }

    @Test
    void aNodesAddressIsNotAmongTheMembersOrIsGivenAsASupernodes() throws IOException {
        String node = "role: node\ncluster: c\nname: n\naddress: a:7500\n";
        String strange = file(node + "supernodes: [a:7400]\nmembers: [b:7500, c:7500]\n");
        refused(ExitCode.USAGE, "config.yaml:6: members: ", "config", "check", strange);
        refused(ExitCode.USAGE, "includes this node's address a:7500/7501", "config", "check", strange);
        refused(
                ExitCode.USAGE,
                "supernodes: a:7400,a:7500 (expected: addresses of supernodes",
                "config",
                "check",
                file(node + "supernodes: [a:7400, a:7500]\n"));
    }

    @Test
    void theVersionIsToldByAnOptionToo() {
        CommandRun run = CommandRun.of("--version");
        assertEquals(0, run.status());
        assertTrue(run.out().startsWith("dbfs "), run.out());
    }

    @Test
    void aFileThatNoUnitReadsIsNotPrepared() throws IOException {
        refused(
                ExitCode.USAGE,
                "config.yaml: no systemd unit reads this file (expected: /etc/dbfs/supernode.yaml)",
                "config",
                "prepare",
                config("election_timeout: 1s"));
    }

    @Test
    void nobodyIsThere() {
        refused(
                ExitCode.UNAVAILABLE,
                "supernode cannot be reached: 127.0.0.1:1",
                "status",
                "--supernodes",
                "127.0.0.1:1");
        refused(
                ExitCode.UNAVAILABLE,
                "supernode cannot be reached: 127.0.0.1:1",
                "mount",
                "127.0.0.1:1",
                mountPoint.toString(),
                "-o",
                "operation_timeout=1s");
        refused(ExitCode.UNAVAILABLE, "not mounted", "umount", mountPoint.toString());
        refused(ExitCode.UNAVAILABLE, "not mounted", "down", mountPoint.toString());
    }

    @Test
    void aNodeIsNeitherRunNorNamed() {
        refused(ExitCode.USAGE, "-c=FILE", "node");
        refused(ExitCode.USAGE, "NAME", "node", "remove");
        refused(ExitCode.USAGE, "--for", "node", "maintenance", "a");
        refused(ExitCode.USAGE, "--for: soon (expected: a time", "node", "maintenance", "a", "--for", "soon");
        refused(
                ExitCode.USAGE,
                "--for: 31d (expected: a time from 1ms to 30d",
                "node",
                "maintenance",
                "a",
                "--for",
                "31d");
        refused(
                ExitCode.UNAVAILABLE,
                "supernode cannot be reached: 127.0.0.1:1",
                "node",
                "list",
                "--supernodes",
                "127.0.0.1:1");
    }

    @Test
    void aTokenOrCertificateIsDescribedWrongly() {
        refused(ExitCode.USAGE, "create, list or revoke", "token");
        refused(ExitCode.USAGE, "--role", "token", "create");
        refused(ExitCode.USAGE, "--role: nod (expected: ", "token", "create", "--role", "mount,nod");
        refused(ExitCode.USAGE, "--uses: 0 (expected: 1 to ", "token", "create", "--role", "mount", "--uses", "0");
        refused(
                ExitCode.USAGE,
                "only one host can be named a",
                "token",
                "create",
                "--role",
                "mount",
                "--name",
                "a",
                "--uses",
                "2");
        refused(ExitCode.USAGE, "--lifetime: 0s (", "token", "create", "--role", "mount", "--lifetime", "0s");
        refused(ExitCode.USAGE, "invalid token ID", "token", "revoke", "DBFS1-secret");
        refused(ExitCode.USAGE, "list, renew, revoke or rotate-ca", "cert");
        refused(ExitCode.USAGE, "laptop: not a valid certificate holder", "cert", "revoke", "laptop");
        refused(ExitCode.USAGE, "expected: one of the roles supernode, ", "cert", "revoke", "computer/laptop");
    }

    @Test
    void aPortIsBusy() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + busy.getLocalPort();
            refused(
                    ExitCode.FAILED,
                    address + ": the port is in use",
                    "supernode",
                    "-c",
                    file("role: supernode\naddress: " + address + "/" + TestPorts.next() + "\ndata: "
                            + directory.resolve("supernode") + "\n"));
        }
    }

    @Test
    void aDataDirectoryIsInUseOfAnotherClusterOrOfANewerVersion() throws IOException {
        Path data = directory.resolve("node");
        String node = file("role: node\ncluster: mine\nname: n1\naddress: 127.0.0.1:" + TestPorts.next()
                + "\nsupernodes: [127.0.0.1:1]\ndata: " + data + "\n");
        try (DataDirectory held = DataDirectory.open(data, "node", "mine")) {
            refused(ExitCode.FAILED, held.path() + " is in use by another process", "node", "-c", node);
        }
        Files.writeString(data.resolve("IDENTITY"), "format 1\nrole node\ngroup other\n");
        refused(ExitCode.FAILED, "belongs to node of 'other' (expected: node of 'mine')", "node", "-c", node);
        Files.writeString(data.resolve("IDENTITY"), "format 99\nrole node\ngroup mine\n");
        refused(ExitCode.FAILED, "written by a newer version: format 99", "node", "-c", node);
    }

    private static void refused(int status, String part, String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        String told = String.join("\n", run.err());
        assertEquals(status, run.status(), told);
        assertEquals(1, run.err().size(), told);
        assertTrue(told.startsWith("dbfs: ") && told.contains(part), told);
    }

    private String config(String line) throws IOException {
        return file("role: supernode\naddress: 127.0.0.1:7999\n" + line + "\n");
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("config.yaml"), text).toString();
    }
}
