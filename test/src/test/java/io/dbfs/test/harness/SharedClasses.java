package io.dbfs.test.harness;

import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JVM flags for the classes of {@code dbfs}: a class path, and an archive of loaded classes, which halves the CPU time
 * that each process of a test needs to start. The archive is recorded from a whole system. {@code scripts/test} names a
 * file in which it is kept for the other test JVMs, until the next build.
 */
final class SharedClasses {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int HEAP_MEGABYTES = 512;
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final List<String> FLAGS = flagsOfThisRun();

    private SharedClasses() {}

    static List<String> flags() {
        return FLAGS;
    }

    /** The same for a program of the tests. An archive stays valid if the class path is extended at its end. */
    static List<String> flagsWithTests() {
        List<String> flags = new ArrayList<>(FLAGS);
        int last = flags.size() - 1;
        flags.set(last, flags.get(last) + File.pathSeparator + CLASS_PATH);
        return flags;
    }

    private static List<String> flagsOfThisRun() {
        URL command = SharedClasses.class.getClassLoader().getResource("io/dbfs/cli/Dbfs.class");
        if (command == null || !command.getProtocol().equals("jar")) {
            // The JVM archives classes of jars alone.
            return List.of("-cp", CLASS_PATH);
        }
        String jars = Stream.of(CLASS_PATH.split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
        return List.of("-XX:SharedArchiveFile=" + archive(jars), "-Xlog:cds=off", "-cp", jars);
    }

    private static Path archive(String jars) {
        try {
            String kept = System.getProperty("dbfs.test.archive");
            if (kept == null) {
                Path archive = Files.createTempFile("dbfs-classes", ".jsa");
                archive.toFile().deleteOnExit();
                create(archive, jars);
                return archive;
            }
            // If several test JVMs start at once, one creates the archive and the others wait for it.
            try (FileChannel lock =
                    FileChannel.open(Path.of(kept + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                var _ = lock.lock();
                if (!Files.exists(Path.of(kept))) {
                    create(Path.of(kept), jars);
                }
            }
            return Path.of(kept);
        } catch (IOException e) {
            throw new AssertionError("no archive of classes", e);
        }
    }

    private static void create(Path archive, String jars) throws IOException {
        Path directory = Files.createTempDirectory("dbfs-classes");
        try {
            // The second move is atomic, so that a killed run leaves no incomplete archive.
            Path complete = archive.resolveSibling(archive.getFileName() + ".new");
            Files.move(dump(directory, jars), complete, StandardCopyOption.REPLACE_EXISTING);
            Files.move(complete, archive, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Shell.run(Path.of("/"), "rm -rf '" + directory + "'");
        }
    }

    /** The archive is a static one, because a dynamic one cannot hold the classes of picocli or of several processes. */
    private static Path dump(Path directory, String jars) throws IOException {
        Path list = Files.write(directory.resolve("classes"), record(directory, jars));
        Path archive = directory.resolve("classes.jsa");
        Path log = directory.resolve("dump.log");
        Process dump = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xshare:dump",
                        "-XX:+UseSerialGC",
                        // The archived module graph is only used with the same module options.
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:SharedClassListFile=" + list,
                        "-XX:SharedArchiveFile=" + archive,
                        "-cp",
                        jars)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        awaitSuccess(dump, log);
        return archive;
    }

    /** Returns the classes that are loaded by the processes of a system with TLS that serves a file, and by a command. */
    private static List<String> record(Path directory, String jars) throws IOException {
        List<Path> lists = new ArrayList<>();
        DbfsLauncher recorder = arguments -> {
            Path list = directory.resolve(lists.size() + ".classes");
            lists.add(list);
            ProcessBuilder builder = DbfsCommand.builder(
                    List.of("-XX:DumpLoadedClassList=" + list, "-cp", jars), HEAP_MEGABYTES, arguments);
            builder.environment().put("DBFS_RUN", directory.resolve("run").toString());
            return builder;
        };
        exercise(directory, recorder);
        Set<String> classes = new LinkedHashSet<>();
        for (Path list : lists) {
            // The IDs are only unique within one list. The classes of other loaders refer to them, and are left out.
            Files.readAllLines(list).stream()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return List.copyOf(classes);
    }

    private static void exercise(Path directory, DbfsLauncher launcher) throws IOException {
        Path certificates = directory.resolve("security");
        SecurityDirectory unusedSecurity = TestSecurity.create(certificates, Instant.now());
        LoopbackSystem system =
                new LoopbackSystem(directory, launcher, TestPorts::nextLoopback, Optional.of(certificates), true);
        String supernode = system.addSupernodes(1, "").get(0).api();
        List<LoopbackSystem.Server> unusedNodes = system.addCluster("main", 2, "");
        try {
            try (MountProcess mount = system.mainMount("mnt", List.of())) {
                system.servers().forEach(ServerProcess::start);
                mount.start(system.servers());
                Await.until(
                        "a file is served",
                        TIMEOUT,
                        () -> Shell.run(mount.path(), "seq 200000 >file; sync file; tail -n 1 file")
                                .equals("200000\n"));
                Path log = directory.resolve("status.log");
                ProcessBuilder status = launcher.with("DBFS_SECURITY", certificates.toString())
                        .command(List.of("status", "--supernodes", supernode));
                awaitSuccess(
                        status.redirectErrorStream(true)
                                .redirectOutput(log.toFile())
                                .start(),
                        log);
            }
            // A process that is killed may leave an incomplete line in its list.
            system.nodes().forEach(node -> node.process().stop());
            system.supernodes().forEach(server -> server.process().stop());
        } finally {
            system.servers().forEach(ServerProcess::close);
        }
    }

    private static void awaitSuccess(Process process, Path log) throws IOException {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new AssertionError("cannot create the archive of classes:\n" + Files.readString(log));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
