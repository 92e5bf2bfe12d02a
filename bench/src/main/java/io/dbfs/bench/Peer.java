package io.dbfs.bench;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Another distributed filesystem, which {@code scripts/lib/bench-peer} runs until its standard input is closed. */
final class Peer implements Side, Closeable {
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final Kind kind;
    private final Path home;
    private final Process script;

    enum Kind {
        GLUSTERFS("GlusterFS"),
        MOOSEFS("MooseFS");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        static Kind named(String name) {
            return Stream.of(values())
                    .filter(kind -> kind.title.equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "--peers: unknown filesystem '" + name + "' (expected: glusterfs or moosefs)"));
        }
    }

    Peer(Kind kind, Path script, Path home, Optional<Integer> delayMillis) throws IOException {
        this.kind = kind;
        this.home = home;
        ProcessBuilder command = new ProcessBuilder(
                BenchHost.onHostNetwork(script.toString(), kind.title.toLowerCase(Locale.ROOT), home.toString()));
        delayMillis.ifPresent(millis -> command.environment().put("DBFS_BENCH_DELAY", millis.toString()));
        this.script = command.redirectError(home.resolve("log").toFile()).start();
    }

    /** Returns the package and version of the filesystem once it is usable. */
    String awaitMounted() throws IOException {
        String version = script.inputReader(StandardCharsets.UTF_8).readLine();
        if (version == null) {
            String log = Files.readString(home.resolve("log")).strip();
            throw new IOException(log.substring(log.lastIndexOf('\n') + 1));
        }
        return version;
    }

    @Override
    public String name() {
        return kind.title;
    }

    @Override
    public Path directory() {
        return home.resolve("mount");
    }

    @Override
    public void evict() throws IOException {
        script.getOutputStream().write('\n');
        script.getOutputStream().flush();
        awaitMounted();
    }

    @Override
    public void close() throws IOException {
        script.getOutputStream().close();
        script.onExit().orTimeout(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
