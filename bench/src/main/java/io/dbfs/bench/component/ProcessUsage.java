package io.dbfs.bench.component;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * What all threads of this process have used.
 *
 * @param cpuNanos includes the garbage collector and the compiler
 * @param writtenBytes sent to disks: whole pages, without the filesystem's journal
 * @param allocatedBytes of heap, by the threads that are alive
 */
record ProcessUsage(long cpuNanos, long writtenBytes, long allocatedBytes) {
    private static final Path IO = Path.of("/proc/self/io");
    private static final String WRITTEN = "write_bytes: ";
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    static ProcessUsage now() throws IOException {
        long allocated = Arrays.stream(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds()))
                .filter(bytes -> bytes > 0)
                .sum();
        return new ProcessUsage(SYSTEM.getProcessCpuTime(), written(), allocated);
    }

    ProcessUsage since(ProcessUsage earlier) {
        return new ProcessUsage(
                cpuNanos - earlier.cpuNanos,
                writtenBytes - earlier.writtenBytes,
                allocatedBytes - earlier.allocatedBytes);
    }

    private static long written() throws IOException {
        return Files.readAllLines(IO).stream()
                .filter(line -> line.startsWith(WRITTEN))
                .mapToLong(line -> Long.parseLong(line.substring(WRITTEN.length())))
                .findAny()
                .orElseThrow(() -> new IOException(IO + " has no " + WRITTEN));
    }
}
