package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.ExitCode;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.Preserved;
import io.dbfs.files.Transfer;
import io.dbfs.files.UpdateRequest;
import io.dbfs.host.CallerIds;
import io.dbfs.host.LocalPaths;
import io.dbfs.natives.LocalFile;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Seeds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares put, get, rm and ls with cp, rm and ls, at a gateway of an in-memory system. */
final class CoreutilsComparisonTest {
    private static final List<AutoCloseable> SYSTEM = new ArrayList<>();
    private static String gateway = "";

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws IOException {
        SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
        SYSTEM.add(0, names);
        SYSTEM.add(0, MemoryCluster.start("local", 3, List.of(names.address())));
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(names.address()), "localhost"));
        SYSTEM.add(0, started);
        gateway = "127.0.0.1:" + started.port();
        try (FilesClient root = client("0:0")) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(bytes("/"))
                    .setMode(01777)
                    .build());
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : SYSTEM) {
            one.close();
        }
    }

    @Test
    void randomTreesAreCopiedListedAndRemovedAsByCoreutils() throws Exception {
        compare(0, "-r");
        compare(1, "-rp");
    }

    @Test
    @Tag("slow")
    void manyRandomTreesAreCopiedListedAndRemovedAsByCoreutils() throws Exception {
        for (int round = 2; round < 22; round++) {
            compare(round, round % 2 == 0 ? "-r" : "-rp");
        }
    }

    private void compare(int round, String flags) throws Exception {
        long seed = Seeds.ofRound(round);
        String local = Files.createDirectory(directory.resolve("round" + round)).toString();
        String remote = "/round" + round;
        boolean times = flags.equals("-rp");
        // The second version overwrites the first with other contents, modes and owners.
        for (int version = 0; version < 2; version++) {
            String source = local + "/source" + version;
            new RandomTree(seed, seed + version).build(Path.of(source));
            assertEquals(
                    0, tool("cp", flags, source + "/.", local + "/expected").status());
            run("put", flags, source + "/.", remote);
            assertSameTree(
                    describeLocal(local + "/expected", times),
                    describeRemote(remote, times),
                    "put, seed " + seed + ", version " + version);

            assertEquals(
                    0,
                    tool("cp", flags, local + "/expected/.", local + "/copied").status());
            run("get", flags, remote + "/.", local + "/got");
            assertSameTree(
                    describeLocal(local + "/copied", times), describeLocal(local + "/got", times), "get, seed " + seed);
        }
        SplittableRandom random = new SplittableRandom(seed);
        List<String> paths = new ArrayList<>(describeRemote(remote, false).keySet());
        paths.remove("");
        for (int step = 0; step < 6; step++) {
            String path = paths.get(random.nextInt(paths.size()));
            String context = Quoting.name(path) + ", seed " + seed;
            compareListing(local + "/expected" + path, remote + path, context);
            String operand = path + List.of("", "", "/.", "/missing").get(random.nextInt(4));
            assertEquals(
                    tool("rm", "-r", local + "/expected" + operand).status(),
                    attempt("rm", "-r", "--no-glob", remote + operand).status(),
                    context);
            assertSameTree(describeLocal(local + "/expected", false), describeRemote(remote, false), "rm " + context);
        }
    }

    private static void assertSameTree(Map<String, String> expected, Map<String, String> actual, String context) {
        assertEquals(expected.keySet(), actual.keySet(), context);
        expected.forEach((path, file) -> assertEquals(file, actual.get(path), context + ": " + Quoting.name(path)));
    }

    private static void compareListing(String local, String remote, String context) throws Exception {
        CommandRun expected = tool("ls", "-A", "--quoting-style=shell-escape", local);
        CommandRun listed = attempt("ls", "--json", "--no-glob", remote);
        assertEquals(expected.status() == 0, listed.status() == 0, context);
        if (Files.isDirectory(LocalPaths.of(local), LinkOption.NOFOLLOW_LINKS)
                || Files.isRegularFile(LocalPaths.of(local), LinkOption.NOFOLLOW_LINKS)) {
            String names = expected.out()
                    .lines()
                    .map(name -> "printf '%s\\0' " + name + ";")
                    .collect(Collectors.joining());
            assertEquals(lastNames(shell(names).out()), lastNames(run("ls", "-0", "--no-glob", remote)), context);
        }
    }

    private static List<String> lastNames(String paths) {
        return Arrays.stream(paths.split("\0"))
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .sorted()
                .toList();
    }

    @Test
    void dotDotIsResolvedByWalkingAndDotsAreNotRemoved() throws Exception {
        shell("cd " + directory
                + "; mkdir -p home releases/v1; touch home/x releases/x; ln -s ../releases/v1 home/current");
        run("put", "-r", directory.toString(), "/dots");

        for (String operand : List.of(
                "", "/", "/dots/.", "/dots/home/..", "/dots/home/current/", "/dots/home/x/", "/dots/home/x/../x")) {
            assertEquals(ExitCode.FAILED, attempt("rm", "-r", operand).status(), operand);
        }
        assertEquals(
                ExitCode.FAILED,
                attempt("rm", "/dots/missing", "/dots/home/current/../x").status());

        assertEquals(
                Set.of("", "/home", "/home/x", "/home/current", "/releases", "/releases/v1"),
                describeRemote("/dots", false).keySet());
    }

    @Test
    void getNeverWritesThroughALinkBelowItsTarget() throws Exception {
        shell("cd " + directory
                + "; mkdir -p tree/d outside target; echo new | tee tree/f tree/d/f; echo old >outside/f;"
                + " ln -s ../outside target/d; ln -s ../outside/f target/f");
        run("put", "-r", directory + "/tree", "/outside");

        CommandRun got = attempt("get", "-r", "/outside/.", directory + "/target");

        assertEquals(ExitCode.FAILED, got.status());
        assertTrue(
                got.err().get(0).contains("cannot overwrite non-directory"),
                got.err().toString());
        assertEquals("old\n", Files.readString(directory.resolve("outside/f")));
        assertEquals("new\n", Files.readString(directory.resolve("target/f")));
    }

    @Test
    void twoSourcesOfTheSameNameAreReported() throws Exception {
        shell("cd " + directory + "; mkdir a b; echo a >a/f; echo b >b/f");
        assertEquals(
                ExitCode.FAILED,
                attempt("put", directory + "/a/f", directory + "/b/f", "/same/").status());
        run("put", directory + "/b/f", "/same2/f");
        assertEquals(
                ExitCode.FAILED,
                attempt("get", "/same/f", "/same2/f", directory.toString()).status());
        assertEquals("a\n", Files.readString(directory.resolve("f")));
    }

    @Test
    void aResumedUploadOfOtherBytesStartsAgain() throws IOException {
        byte[] contents = new byte[200_000];
        Arrays.fill(contents, (byte) 1);
        Path file = Files.write(directory.resolve("file"), contents);
        Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
        try (FilesClient own = client(CallerIds.ofProcess())) {
            Transfer other = own.beginTransfer(Destination.newBuilder()
                    .setPath(bytes("/resumed"))
                    .setSize(contents.length)
                    .build());
            own.sendPart(other.getId(), 0, new byte[100_000], false);

            run("put", "--resume", file.toString(), "/resumed");

            assertArrayEquals(contents, download(own, bytes("/resumed")));
            assertEquals(List.of(), own.transfers());
        }
    }

    @Test
    void aUserGetsNoSetIdBitWithoutItsOwnerAndCannotAddressAHiddenDirectory() throws IOException {
        try (FilesClient root = client("0:0");
                FilesClient user = client("1001:1001")) {
            Destination.Builder file =
                    Destination.newBuilder().setPath(bytes("/setid")).setSize(0);
            file.setPreserved(Preserved.newBuilder().setMode(06755).setUid(1002).setGid(1001));
            FileInfo copy = user.upload(offset -> InputStream.nullInputStream(), file.build(), sent -> {});
            assertEquals(List.of(0755, 1001), List.of(copy.getMode(), copy.getUid()));

            root.makeDirectory(new FileLocation(bytes("/private"), 0), 0700);
            FileLocation hidden = new FileLocation(
                    bytes("new"),
                    root.makeDirectory(new FileLocation(bytes("/private/open"), 0), 0777)
                            .getInode());
            assertEquals(
                    Status.Code.PERMISSION_DENIED,
                    assertThrows(StatusRuntimeException.class, () -> user.makeDirectory(hidden, 0755))
                            .getStatus()
                            .getCode());
        }
    }

    @Test
    void aDeletionContinuesAfterAnEntryThatItMayNotRemove() {
        try (FilesClient root = client("0:0");
                FilesClient user = client("1001:1001")) {
            user.makeDirectory(bytes("/partly/a"));
            root.makeDirectory(bytes("/partly/b/kept"));
            user.makeDirectory(bytes("/partly/c"));

            StatusRuntimeException refused =
                    assertThrows(StatusRuntimeException.class, () -> user.delete(bytes("/partly"), true));

            assertTrue(
                    String.valueOf(refused.getMessage()).contains("cannot remove /partly/b/kept"),
                    refused.getMessage());
            assertEquals("/partly/b\n/partly/b/kept\n", run("ls", "-R", "/partly"));
        }
    }

    @Test
    void aTreeDeeperThanPathMaxIsCopiedListedAndRemoved() throws IOException {
        copyDeepTree(20, 1);
    }

    @Test
    @Tag("slow")
    void aTreeOfTwoThousandLevelsWithSeveralPagesIsCopiedListedAndRemoved() throws IOException {
        copyDeepTree(2000, 2100);
    }

    /** Each level has a subdirectory, followed by a link that is only found if the traversal resumes correctly. */
    private void copyDeepTree(int depth, int width) throws IOException {
        String top = "/deep" + depth;
        try (FilesClient own = client(CallerIds.ofProcess())) {
            long first = own.makeDirectory(bytes(top)).getInode();
            long inode = first;
            for (int level = 0; level < depth; level++) {
                long below = own.makeDirectory(new FileLocation(bytes("d".repeat(250)), inode), 0755)
                        .getInode();
                for (int link = 0; link < (inode == first ? width : 1); link++) {
                    own.makeLink(
                            Destination.newBuilder()
                                    .setPath(bytes("l" + link))
                                    .setParent(inode)
                                    .build(),
                            bytes("x"));
                }
                inode = below;
            }
            try {
                run("get", "-r", top, directory + "/deep");
                run("put", "-r", directory + "/deep", top + "-copy");
            } finally {
                // JUnit cannot delete paths beyond PATH_MAX.
                assertEquals(
                        0,
                        new ProcessBuilder("rm", "-rf", directory + "/deep")
                                .start()
                                .onExit()
                                .join()
                                .exitValue());
            }
            AtomicLong listed = new AtomicLong();
            own.list(bytes(top + "-copy"), true, entry -> listed.incrementAndGet());
            assertEquals(2L * depth + width - 1, listed.get());
            assertEquals(2L * depth + width, own.delete(bytes(top + "-copy"), true));
        }
    }

    private static Map<String, String> describeLocal(String top, boolean times) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(Path.of(top))) {
            for (Path file : all.toList()) {
                Map<String, Object> status = Files.readAttributes(file, "unix:*", LinkOption.NOFOLLOW_LINKS);
                String path = LocalPaths.text(file);
                String contents = Files.isSymbolicLink(file)
                        ? "link " + linkTarget(path)
                        : Files.isDirectory(file) ? "directory" : "file " + Arrays.hashCode(Files.readAllBytes(file));
                long mtime = Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS)
                        .to(TimeUnit.NANOSECONDS);
                int mode = (int) Objects.requireNonNull(status.get("mode")) & 07777;
                files.put(
                        path.substring(top.length()),
                        String.format(
                                "%s %o %s:%s %d",
                                contents, mode, status.get("uid"), status.get("gid"), times ? mtime : 0));
            }
        }
        return files;
    }

    private static String linkTarget(String path) throws IOException {
        try (LocalFile root = LocalFile.directory(new byte[] {'/'})) {
            return Quoting.name(ByteString.copyFrom(root.readLink(bytes(path).toByteArray())));
        }
    }

    private static Map<String, String> describeRemote(String top, boolean times) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (FilesClient root = client("0:0")) {
            List<FileInfo> all = new ArrayList<>(List.of(root.stat(bytes(top), false)));
            root.list(bytes(top), true, all::add);
            for (FileInfo file : all) {
                String contents = file.getType() == FileType.SYMLINK
                        ? "link " + Quoting.name(file.getTarget())
                        : file.getType() == FileType.DIRECTORY
                                ? "directory"
                                : "file " + Arrays.hashCode(download(root, file.getPath()));
                files.put(
                        ByteText.decode(file.getPath()).substring(top.length()),
                        String.format(
                                "%s %o %s:%s %d",
                                contents,
                                file.getMode(),
                                file.getUid(),
                                file.getGid(),
                                times ? file.getMtimeNanos() : 0));
            }
        }
        return files;
    }

    private static byte[] download(FilesClient client, ByteString path) throws IOException {
        ByteArrayOutputStream contents = new ByteArrayOutputStream();
        client.download(path, 0, contents, received -> {});
        return contents.toByteArray();
    }

    /** Java cannot pass arguments that are not UTF-8, so a shell decodes them. */
    private static CommandRun tool(String... command) throws Exception {
        return shell(Arrays.stream(command).map(Quoting::name).collect(Collectors.joining(" ")));
    }

    private static CommandRun shell(String script) throws Exception {
        Process shell = new ProcessBuilder("bash")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (OutputStream input = shell.getOutputStream()) {
            bytes(script).writeTo(input);
        }
        String out = ByteText.decode(ByteString.readFrom(shell.getInputStream()));
        return new CommandRun(shell.waitFor(), out, List.of());
    }

    private static String run(String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(0, run.status(), run.err().toString());
        return run.out();
    }

    private static CommandRun attempt(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--at", gateway, "--timeout", "1m"));
        return CommandRun.of(all.toArray(String[]::new));
    }

    private static FilesClient client(String user) {
        return new FilesClient(List.of(gateway), user, Duration.ofMinutes(1));
    }

    private static ByteString bytes(String text) {
        return ByteText.encode(text);
    }
}
