package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.MountPlan;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.mount.Mounts;
import io.dbfs.rpc.Channels;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An unpacked copy of the data that scripts/packaging/release-data stored for a release. */
final class ReleaseFixture {
    private static final Path RELEASES = Path.of("src/test/resources/release").toAbsolutePath();
    /** The directory in which scripts/packaging/release-data runs the system. Configuration files refer to it. */
    private static final String ORIGINAL_DIRECTORY = "/run/dbfs-release";

    private final Path source;
    private final Path directory;

    private ReleaseFixture(Path source, Path directory) {
        this.source = source;
        this.directory = directory;
    }

    /** Returns the names of the releases that wrote a system with TLS and a backup, or of those that wrote the data of dbfs up. */
    static List<String> names(boolean secured) throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.filter(Files::isDirectory)
                    .filter(release -> Files.exists(release.resolve("backup-files")) == secured)
                    .map(release -> release.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Returns the names of the releases that have stored a file. */
    static List<String> namesWith(String file) throws IOException {
        return names(true).stream()
                .filter(name -> Files.exists(RELEASES.resolve(name).resolve(file)))
                .toList();
    }

    static ReleaseFixture unpack(String name, Path directory) throws IOException {
        return unpack(name, "data", directory);
    }

    /** @param system the name of one of the release's archives, without the extension */
    static ReleaseFixture unpack(String name, String system, Path directory) throws IOException {
        Path source = RELEASES.resolve(name);
        Shell.run(directory, "tar xzf '" + source.resolve(system + ".tar.gz") + "' && mkdir mount");
        if (Files.isDirectory(directory.resolve("config"))) {
            try (Stream<Path> files = Files.list(directory.resolve("config"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.writeString(file, Files.readString(file).replace(ORIGINAL_DIRECTORY, directory.toString()));
                }
            }
        }
        return new ReleaseFixture(source, directory);
    }

    /** Resolves a path in the unpacked copy. */
    Path resolve(String path) {
        return directory.resolve(path);
    }

    /** Returns what the release printed or described when the fixture was written. */
    String expected(String file) throws IOException {
        return Files.readString(source.resolve(file));
    }

    MountPlan plan(String supernode) {
        return MountPlan.of(
                Optional.empty(), Optional.of(List.of(supernode)), Optional.of(resolve("mount")), List.of("noatime"));
    }

    /** Mounts the system in this process with empty caches. Reading does not change access times. */
    Mounted mount(String supernode, TransportSecurity security) {
        MountPlan plan = plan(supernode);
        DbfsFileSystem fileSystem = DbfsFileSystem.connect(plan.config(), new Channels(security));
        try {
            FileSystem withSnapshots = fileSystem.forKernel(Optional.of(Name.of(".snapshots")));
            return new Mounted(fileSystem, Mounts.mount(withSnapshots, plan.mountPoint(), plan.options()));
        } catch (RuntimeException e) {
            fileSystem.close();
            throw e;
        }
    }

    /** A mount that this process serves. It must only be accessed by other processes. */
    final class Mounted implements AutoCloseable {
        private final DbfsFileSystem fileSystem;
        private final Mount mount;

        private Mounted(DbfsFileSystem fileSystem, Mount mount) {
            this.fileSystem = fileSystem;
            this.mount = mount;
        }

        /** Runs a script in the root directory and returns its output. */
        String run(String script) {
            return Shell.run(resolve("mount"), script);
        }

        /** Describes all files with the script that the release used. */
        String describe() {
            return describe(".");
        }

        String describe(String directory) {
            return run("bash '" + source.resolve("describe") + "' " + directory);
        }

        void assertMatches(String description) throws IOException {
            assertEquals(expected(description), describe(), "files differ from " + source.resolve(description));
        }

        @Override
        public void close() {
            mount.close();
            fileSystem.close();
        }
    }
}
