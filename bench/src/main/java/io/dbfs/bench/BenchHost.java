package io.dbfs.bench;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The commands, caches and process statistics of the host. */
final class BenchHost {
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final Path DROP_CACHES = Path.of("/proc/sys/vm/drop_caches");
    private static final long TOUCHED_MEBIBYTES_MIN = 256;

    private BenchHost() {}

    /** Runs a command and returns its output. The enclosing step provides the deadline. */
    static String run(String... command) throws IOException {
        Process process =
                new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        awaitSuccess(String.join(" ", command), process);
        return output.strip();
    }

    static void awaitSuccess(String name, Process process) throws IOException {
        int status = process.onExit().join().exitValue();
        if (status != 0) {
            throw new IOException(name + " exited with status " + status);
        }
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
