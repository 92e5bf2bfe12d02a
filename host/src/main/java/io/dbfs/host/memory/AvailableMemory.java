package io.dbfs.host.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The memory that is available to this process, in MiB.
 *
 * @param physical the memory of the host
 * @param container the limit of the container, or {@link #UNLIMITED}
 * @param group the lowest limit of this process's cgroup and its ancestors, such as {@code MemoryMax} of a systemd unit
 */
record AvailableMemory(long physical, long container, long group) {
    static final long UNLIMITED = Integer.MAX_VALUE;

    /**
     * Reads the limits.
     *
     * @param proc the mount point of procfs
     * @param cgroups the mount point of the cgroup hierarchy, of version 1 or 2
     */
    static AvailableMemory read(Path proc, Path cgroups) throws IOException {
        Path version1 = cgroups.resolve("memory");
        long container = Math.min(limit(cgroups), limit(version1));
        long group = container;
        for (String line : lines(proc.resolve("self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (fields[1].isEmpty() || fields[1].equals("memory")) {
                Path directory = fields[1].isEmpty() ? cgroups : version1;
                for (Path name : Path.of(fields[2])) {
                    directory = directory.resolve(name);
                    group = Math.min(group, limit(directory));
                }
            }
        }
        return new AvailableMemory(physical(proc.resolve("meminfo")), container, group);
    }

    /** Returns the memory that is available within a further limit, which is as strict as that of a container. */
    AvailableMemory limitedTo(long limit) {
        return new AvailableMemory(physical, Math.min(container, limit), Math.min(group, limit));
    }

    private static long physical(Path meminfo) throws IOException {
        for (String line : Files.readAllLines(meminfo)) {
            if (line.startsWith("MemTotal:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) >> 10;
            }
        }
        throw new IOException(meminfo + " has no line MemTotal");
    }

    private static long limit(Path cgroup) throws IOException {
        for (String file : List.of("memory.max", "memory.limit_in_bytes")) {
            for (String bytes : lines(cgroup.resolve(file))) {
                // Without a limit, the file contains "max" or a number of 19 digits.
                if (bytes.matches("\\d{1,15}")) {
                    return Long.parseLong(bytes) >> 20;
                }
            }
        }
        return UNLIMITED;
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
    }
}
