package io.dbfs.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The commands, caches and process statistics of the host. */
final class BenchHost {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final Path DROP_CACHES = Path.of("/proc/sys/vm/drop_caches");
    private static final long TOUCHED_MEBIBYTES_MIN = 256;
    private static final long STOP_TIMEOUT_SECONDS = 20;

    private BenchHost() {}

    /** Runs a command and returns its output. The enclosing step provides the deadline. */
    static String run(String... command) throws IOException {
        // Unlike a read from a pipe, the wait for the process can be interrupted.
        Path output = Files.createTempFile("dbfs-bench-", ".out");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(output.toFile())
                    .redirectError(Redirect.INHERIT)
                    .start();
            process.getOutputStream().close();
            awaitSuccess(String.join(" ", command), process);
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
        } finally {
            Files.delete(output);
        }
    }

    /** Makes a command leave the isolated network of {@code --delay}, so that it can install packages or build. */
    static String[] onHostNetwork(String... command) {
        String namespace = System.getenv("DBFS_BENCH_HOST_NETWORK");
        Stream<String> prefix = namespace == null ? Stream.of() : Stream.of("nsenter", "--net=" + namespace);
        return Stream.concat(prefix, Stream.of(command)).toArray(String[]::new);
    }

    /** Stops the process if the thread is interrupted. */
    static void awaitSuccess(String name, Process process) throws IOException {
        try {
            int status = process.waitFor();
            if (status != 0) {
                throw new IOException(name + " exited with status " + status);
            }
        } catch (InterruptedException e) {
            stop(process);
            Thread.currentThread().interrupt();
            throw new IOException(name + " was interrupted", e);
        }
    }

    /** Sends SIGTERM to a process and its descendants, and SIGKILL to those that remain after it has had time to clean up. */
    private static void stop(Process process) {
        List<ProcessHandle> tree = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        tree.forEach(ProcessHandle::destroy);
        process.onExit()
                .completeOnTimeout(process, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        tree.forEach(ProcessHandle::destroyForcibly);
    }

    static boolean canDropCaches() {
        return Files.isWritable(DROP_CACHES);
    }

    static void dropCaches() throws IOException {
        run("sync");
        if (canDropCaches()) {
            Files.writeString(DROP_CACHES, "3");
        }
    }

    /**
     * Touches free memory, at most half of it. A hypervisor may back a page only when it is first touched, which would
     * make the page cache slower than the disk for the side that runs first.
     */
    static void touchMemory(long bytes) throws IOException {
        long mebibytes = Math.min(bytes >> 20, (long) mebibytes("/proc/meminfo", "MemAvailable:") / 2);
        if (mebibytes >= TOUCHED_MEBIBYTES_MIN) {
            String size = mebibytes + "m";
            run(JAVA, "-XX:+UseSerialGC", "-Xms" + size, "-Xmx" + size, "-XX:+AlwaysPreTouch", "--version");
        }
    }

    static double cpuSeconds(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .map(time -> time.toNanos() / 1e9)
                .orElse(Double.NaN);
    }

    static double cpuSeconds(Side side) {
        return side.processes().values().stream()
                .mapToDouble(BenchHost::cpuSeconds)
                .sum();
    }

    static double residentMebibytes(long pid) throws IOException {
        return mebibytes("/proc/" + pid + "/status", "VmRSS:");
    }

    static double peakMebibytes(long pid) throws IOException {
        return mebibytes("/proc/" + pid + "/status", "VmHWM:");
    }

    private static double mebibytes(String file, String field) throws IOException {
        for (String line : Files.readAllLines(Path.of(file))) {
            if (line.startsWith(field)) {
                return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
            }
        }
        throw new IOException(file + " has no field " + field);
    }
}
