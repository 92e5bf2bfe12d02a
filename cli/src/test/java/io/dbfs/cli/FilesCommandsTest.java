package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.commands.RemotePaths;
import io.dbfs.common.ExitCode;
import io.dbfs.files.Destination;
import io.dbfs.files.Transfer;
import io.dbfs.files.UpdateRequest;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for files, at a gateway of an in-memory system. */
final class FilesCommandsTest {
    private static final List<AutoCloseable> SYSTEM = new ArrayList<>();
    private static String gateway = "";
    private static String supernode = "";

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws IOException {
        SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
        SYSTEM.add(0, names);
        supernode = names.address();
        SYSTEM.add(0, MemoryCluster.start("local", 3, List.of(supernode)));
        Gateway started = startGateway();
        gateway = "127.0.0.1:" + started.port();
        try (FilesClient root = new FilesClient(List.of(gateway), "0:0", Duration.ofMinutes(1))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
    }

    private static Gateway startGateway() throws IOException {
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
        SYSTEM.add(0, started);
        return started;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : SYSTEM) {
            one.close();
        }
    }

    @AfterEach
    void deleteFiles() {
        if (!run("ls", "/").isEmpty()) {
            run("rm", "-r", "/*");
        }
    }

    @Test
    void connectionShowsTheGatewaysAndCredentials() {
        assertEquals(
                "gateways     " + gateway + "\ncredentials  none (no TLS)",
                run("connection").strip());
        assertEquals(
                "{\"gateways\":[\"" + gateway + "\"],\"token\":false}",
                run("connection", "--json").strip());
    }

    @Test
    void aPatternDoesNotMatchNamesThatAreCreatedWhileItIsExpanded() {
        try (FilesClient client = new FilesClient(List.of(gateway), "0:0", Duration.ofMinutes(1))) {
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 1010; i++) {
                expected.add("/many/" + i);
                client.makeDirectory(ByteString.copyFromUtf8("/many/" + i));
            }
            List<String> matches = new ArrayList<>();
            new RemotePaths(client).expand("/many/*", path -> {
                if (matches.isEmpty()) {
                    client.makeDirectory(ByteString.copyFromUtf8("/many/new"));
                }
                matches.add(path.toBytes().toStringUtf8());
            });
            client.delete(ByteString.copyFromUtf8("/many"), true);
            assertEquals(expected, matches);
        }
    }

    @Test
    void getKeepsTheAclOfAnExistingFile() throws Exception {
        run("put", Files.writeString(directory.resolve("source"), "new").toString(), "/f");
        shell("touch with without && chmod 600 with && setfacl -m u:2000:r with && setfacl -d -m u:3000:r .");
        String before = shell("getfacl with without");
        for (String name : List.of("with", "without")) {
            run("get", "/f", directory.resolve(name).toString());
            assertEquals("new", Files.readString(directory.resolve(name)));
        }
        assertEquals(before, shell("getfacl with without"));
    }

    @Test
    void aTreeComesBackAsItWasSent() throws IOException {
        Path tree = Files.createDirectory(directory.resolve("tree"));
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 40; i++) {
            Path file = tree.resolve("d" + i % 4 + "/e" + i % 3 + "/file " + i);
            Files.createDirectories(file.getParent());
            Files.write(file, random(random, random.nextInt(i == 7 ? 5_000_000 : 50_000)));
            Files.setPosixFilePermissions(
                    file, PosixFilePermissions.fromString(i % 2 == 0 ? "rwxr-x---" : "rw-------"));
            Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(1_000_000_000 + i, 123_456_789)));
        }

        Files.createDirectory(
                tree.resolve("d1/empty"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-x------")));

        run("put", "-r", "-p", "-j", "8", tree.toString(), "/sent");
        run("get", "-r", "-p", "-j", "8", "/sent", directory.resolve("got").toString());

        assertEquals(describe(tree), describe(directory.resolve("got")));
        assertEquals(
                40,
                run("ls", "-R", "/sent")
                        .lines()
                        .filter(path -> path.contains("/file "))
                        .count());
        // Into a directory that exists, by its name.
        run("put", "-r", tree.toString(), "/sent");
        assertTrue(run("ls", "/sent").contains("/sent/tree\n"));
    }

    @Test
    void standardInputAndOutputAreFiles() throws IOException {
        byte[] bytes = random(new SplittableRandom(2), 3_000_000);
        InputStream terminalIn = System.in;
        PrintStream terminalOut = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try {
            System.setIn(new ByteArrayInputStream(bytes));
            run("put", "-", "/a/b/piped");
            System.setOut(new PrintStream(printed));
            run("get", "/a/b/piped", "-");
        } finally {
            System.setIn(terminalIn);
            System.setOut(terminalOut);
        }
        assertArrayEquals(bytes, printed.toByteArray());
    }

    @Test
    void aPipeGoesOnWhenItsGatewayIsClosed() throws IOException {
        byte[] bytes = random(new SplittableRandom(4), 12_000_000);
        InputStream terminal = System.in;
        Gateway first = startGateway();
        try {
            System.setIn(new SequenceInputStream(
                    new SequenceInputStream(new ByteArrayInputStream(bytes, 0, 7_000_000), new Closing(first)),
                    new ByteArrayInputStream(bytes, 7_000_000, 5_000_000)));
            CommandRun run = CommandRun.of("put", "--at", "127.0.0.1:" + first.port() + "," + gateway, "-", "/piped");
            assertEquals(List.of(), run.err());
        } finally {
            System.setIn(terminal);
        }
        Path got = directory.resolve("got");
        run("get", "/piped", got.toString());
        assertArrayEquals(bytes, Files.readAllBytes(got));
    }

    /** An empty part of a stream, which closes a gateway when it is reached. */
    private static final class Closing extends ByteArrayInputStream {
        private final Gateway gateway;

        Closing(Gateway gateway) {
            super(new byte[0]);
            this.gateway = gateway;
        }

        @Override
        public synchronized int read(byte[] target, int offset, int length) {
            gateway.close();
            return super.read(target, offset, length);
        }
    }

    @Test
    void patternsMatchNamesInEveryPartOfAPath() throws IOException {
        Path one = Files.writeString(directory.resolve("one"), "1");
        for (String target : List.of("/p/x1/file.c", "/p/x2/file.c", "/p/x2/file.h", "/p/y/file.c", "/p/x2/.hidden")) {
            run("put", one.toString(), target);
        }

        assertEquals("/p/x1/file.c\n/p/x2/file.c\n", run("ls", "/p/x?/*.c"));
        assertEquals("/p/x2/file.h\n", run("ls", "/p/*/file.h"));
        run("get", "/p/x2/file.[a-h]", directory.resolve("both").toString());
        assertEquals(List.of("file.c", "file.h"), names(directory.resolve("both")));
        run("rm", "/p/x2/*");
        assertEquals("/p/x2/.hidden\n", run("ls", "/p/x2"));
        refused(ExitCode.FAILED, "/p/x2/*: nothing matches", "rm", "/p/x2/*");
    }

    @Test
    void filesThatExistAreKeptOnRequest() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "first");
        run("put", file.toString(), "/kept");
        Files.writeString(file, "second");

        run("put", "--no-clobber", file.toString(), "/kept");
        run("get", "--no-clobber", "/kept", file.toString());
        assertEquals("second", Files.readString(file));
        run("get", "/kept", file.toString());

        assertEquals("first", Files.readString(file));
        assertEquals(List.of("file"), names(directory));
    }

    @Test
    void aFileIsUpdatedAndDescribed() throws IOException {
        Path part = Files.writeString(directory.resolve("part"), "abc");
        run("put", part.toString(), "/f");
        run("update", "/f", "--append", part.toString());
        run("update", "/f", "--write", part.toString(), "--offset", "1");
        run("update", "/f", "--truncate", "5");
        run("update", "/f", "--mode", "1640");
        run("update", "/f", "--rename", "/g");
        assertEquals("colour=blue\n", run("tag", "/g", "colour=blue", "none="));
        assertEquals("colour=blue\n", run("tag", "/g"));

        run("get", "/g", part.toString());
        assertEquals("aabcb", Files.readString(part));
        JsonObject file = JsonParser.parseString(run("stat", "--json", "/g")).getAsJsonObject();
        assertEquals(5, file.get("size").getAsInt());
        assertEquals("1640", file.get("mode").getAsString());
        assertEquals("blue", file.getAsJsonObject("tags").get("colour").getAsString());
        assertTrue(run("stat", "/g").contains("mode      1640 (-rw-r----T)"), run("stat", "/g"));
        assertTrue(run("ls", "-l", "/").matches("(?s)-rw-r----T .* 5 \\S+ \\S+ /g\n"), run("ls", "-l", "/"));
        assertEquals("{\"path\":\"/g\",\"deleted\":1}\n", run("rm", "--json", "/g"));
    }

    @Test
    void anInterruptedUploadIsResumed() throws IOException {
        byte[] bytes = random(new SplittableRandom(3), 3_000_000);
        Path file = Files.write(directory.resolve("large"), bytes);
        Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
        Transfer interrupted = interrupt("/large", Arrays.copyOf(bytes, 2_500_000), bytes.length);
        String shown = run("transfers");
        assertTrue(shown.contains(interrupted.getId()) && shown.contains("/large"), shown);

        JsonObject sent = JsonParser.parseString(run("put", "--json", "--resume", file.toString(), "/large"))
                .getAsJsonObject();

        assertEquals(interrupted.getInode(), sent.get("inode").getAsLong());
        run("get", "/large", file.toString());
        assertArrayEquals(bytes, Files.readAllBytes(file));
        assertEquals("", run("transfers"));
        run("transfers", "--cancel", interrupt("/other", new byte[5], 2_000_000).getId());
        assertEquals("", run("transfers", "--json"));
    }

    @Test
    void theFilesOfAUserAreListed() throws IOException {
        String user = System.getProperty("user.name");
        run("put", Files.writeString(directory.resolve("f"), "mine").toString(), "/owned/by/me");
        assertEquals("/owned/by\n/owned/by/me\n", run("ls", "--user", user, "/owned"));
        assertTrue(run("ls", "--user", user).contains("/owned/by/me\n"));
        refused(ExitCode.USAGE, "--user: no such user (expected: a user of this host", "ls", "--user", "no such user");
        refused(ExitCode.USAGE, "a path is missing, such as /", "ls");
    }

    @Test
    void whatHappenedIsShown() throws IOException {
        run("put", Files.writeString(directory.resolve("f"), "news").toString(), "/seen/f");

        String shown = run("watch", "/seen", "--from", "1h", "--no-follow");
        assertTrue(shown.matches("(?s).*  created     /seen/f\n.*"), shown);
        List<String> lines = run("watch", "/seen", "--from", "oldest", "--no-follow", "--json")
                .lines()
                .toList();
        JsonObject last = JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
        assertEquals("/seen/f", last.get("path").getAsString());
        run("rm", "/seen/f");
        String later = run("watch", "/seen", "--from", last.get("cursor").getAsString(), "--no-follow");
        assertTrue(later.matches("(?s).*  deleted     /seen/f\n"), later);
        refused(ExitCode.USAGE, "--from: 'yesterday' (expected: a cursor", "watch", "--from", "yesterday");
    }

    @Test
    void failuresAreOneLineWithTheReason() throws IOException {
        String local = directory.toString();
        refused(ExitCode.FAILED, "ENOENT: /missing: no such file or directory", "stat", "/missing");
        refused(ExitCode.FAILED, "ENOENT: /missing: no such file or directory", "get", "/missing", local);
        refused(ExitCode.FAILED, "EINVAL: path: 'relative' (expected: a path that begins with /)", "ls", "relative");
        refused(ExitCode.USAGE, "is a directory: copy it with -r", "put", local, "/x");
        refused(ExitCode.USAGE, "is a directory: copy it with -r", "get", "/", local);
        refused(ExitCode.FAILED, local + "/gone: no such file or directory", "put", local + "/gone", "/x");
        refused(ExitCode.USAGE, "--mode: 9 (expected: octal digits", "update", "/", "--mode", "9");
        refused(ExitCode.USAGE, "tag: x (expected: NAME=VALUE)", "tag", "/", "x");
        CommandRun nobody = CommandRun.of("ls", "/", "--timeout", "1ms", "--at", "127.0.0.1:1");
        assertEquals(
                List.of(
                        "dbfs: no gateway is responding at 127.0.0.1:1; check that the system is running and that the address is correct"),
                nobody.err());
        assertEquals(ExitCode.UNAVAILABLE, nobody.status());
    }

    @Test
    void oneFileThatFailsDoesNotStopTheOthers() throws IOException {
        Path tree = Files.createDirectory(directory.resolve("tree"));
        Files.writeString(tree.resolve("good"), "good");
        Files.writeString(tree.resolve("taken"), "taken");
        run("put", tree.resolve("good").toString(), "/t/taken/directory");

        CommandRun run = attempt("put", "-r", tree + "/.", "/t");

        assertEquals(ExitCode.FAILED, run.status());
        assertEquals(List.of("dbfs: EISDIR: /t/taken is a directory", "dbfs: 1 of 2 files were not copied"), run.err());
        assertEquals("/t/good\n", run("ls", "/t/g*"));
    }

    private static String run(String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(0, run.status(), run.err().toString());
        assertEquals(List.of(), run.err());
        return run.out();
    }

    private static void refused(int status, String part, String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(status, run.status(), run.err().toString());
        assertEquals(1, run.err().size(), run.err().toString());
        assertTrue(run.err().get(0).contains(part), run.err().get(0));
    }

    private static CommandRun attempt(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--at", gateway, "--timeout", "1m"));
        return CommandRun.of(all.toArray(String[]::new));
    }

    /** Uploads as this process's user, until the source fails. */
    private Transfer interrupt(String path, byte[] sent, long sizeBytes) throws IOException {
        String user = Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid");
        Destination destination = Destination.newBuilder()
                .setPath(ByteString.copyFromUtf8(path))
                .setSize(sizeBytes)
                .build();
        InputStream failing = InputStream.nullInputStream();
        failing.close();
        try (FilesClient client = new FilesClient(List.of(gateway), user, Duration.ofMinutes(1))) {
            InputStream source = new SequenceInputStream(new ByteArrayInputStream(sent), failing);
            assertThrows(IOException.class, () -> client.upload(offset -> source, destination, bytes -> {}));
            return client.transfers().get(0);
        }
    }

    private static Map<String, String> describe(Path tree) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path file : all.toList()) {
                String contents = Files.isDirectory(file)
                        ? "directory"
                        : String.valueOf(Arrays.hashCode(Files.readAllBytes(file)));
                files.put(
                        tree.relativize(file).toString(),
                        contents + " " + Files.getLastModifiedTime(file) + " " + Files.getPosixFilePermissions(file));
            }
        }
        return files;
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    private static byte[] random(SplittableRandom random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void mkdirCreatesParentsOnlyOnRequest() {
        refused(1, "/a: no such directory; use -p to create it", "mkdir", "/a/b");
        run("mkdir", "-p", "-m", "0700", "/a/b");
        run("mkdir", "-p", "/a/b");
        refused(1, "/a/b: already exists", "mkdir", "/a/b");
        refused(2, "--mode: 9", "mkdir", "-m", "9", "/c");
        assertTrue(run("stat", "--json", "/a/b").contains("0700"));
        assertEquals("/a\n", run("ls", "/"));
    }

    @Test
    void mvRenamesOrMovesIntoADirectory() throws IOException {
        Path local = Files.writeString(directory.resolve("local"), "text");
        run("mkdir", "/d");
        run("put", local.toString(), "/one");
        run("put", local.toString(), "/two");
        refused(
                1,
                "/missing: no such directory; create it with: dbfs mkdir -p /missing",
                "mv",
                "/one",
                "/two",
                "/missing");
        refused(1, "/missing: no such directory; create it with: dbfs mkdir -p /missing", "mv", "/one", "/missing/");
        refused(1, "/missing: no such directory; create it with: dbfs mkdir -p /missing", "mv", "/*o*", "/missing");
        run("mv", "/one", "/once");
        run("mv", "/*o*", "/d");
        assertEquals(
                List.of("/d/once", "/d/two"), run("ls", "/d").lines().sorted().toList());
        run("mkdir", "/e");
        run("put", local.toString(), "/e/two");
        assertTrue(attempt("mv", "/d/two", "/e/two", "/").err().get(0).contains("will not overwrite /two"));
        assertEquals("/e/two\n", run("ls", "/e"));
    }

    @Test
    void catPrintsFilesInOrder() throws IOException {
        run("put", Files.writeString(directory.resolve("a"), "first ").toString(), "/a");
        run("put", Files.writeString(directory.resolve("b"), "second").toString(), "/b");
        PrintStream terminal = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(printed));
            run("cat", "/b", "/a");
        } finally {
            System.setOut(terminal);
        }
        assertEquals("secondfirst ", printed.toString(StandardCharsets.UTF_8));
        refused(1, "no such file or directory", "cat", "/c");
    }

    @Test
    void rmSaysHowToRemoveADirectoryWithEntries() throws IOException {
        run("put", Files.writeString(directory.resolve("a"), "text").toString(), "/d/a");
        refused(1, "ENOTEMPTY: cannot remove /d: directory not empty; use -r to remove its contents too", "rm", "/d");
    }

    @Test
    void failuresNameThePathThatIsWrong() throws IOException {
        run("put", Files.writeString(directory.resolve("a"), "text").toString(), "/d/file");
        run("mkdir", "/e");
        refused(1, "ENOTDIR: /d/file is not a directory", "mkdir", "/d/file/below");
        refused(1, "/missing: no such directory", "mv", "/d/file", "/missing/file");
        refused(1, "the target is not a directory (moving /e to /d/file)", "mv", "/e", "/d/file");
        assertEquals(
                List.of("dbfs: ENOTDIR: /d/file is not a directory"),
                attempt("mv", "/e", "/d/file/e").err());
        Path missing = directory.resolve("missing");
        refused(1, missing + ": no such directory on this host", "get", "/d/file", missing + "/file");
    }

    @Test
    void cancellingAnUnknownUploadIsReported() {
        refused(0, "x is not among your uploads", "transfers", "--cancel", "x");
    }

    private String shell(String command) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor(), output);
        return output;
    }
}
