package io.dbfs.daemon.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Detects whether a starting process is working or stuck. The long phases of a start, such as recovering RocksDB,
 * replaying a Raft log and listing chunks, all use the CPU or the disk, so it is enough to monitor those.
 */
public final class StartProgress {
    /** How often {@link #advanced} is to be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A start fails when it has made no progress for this long. */
    public static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    /** This is 5 % of the interval, which is more than the timers and retries of a waiting process use. */
    private static final Duration CPU_MIN = INTERVAL.dividedBy(20);

    /** A waiting process may still write log lines. */
    private static final long WRITTEN_BYTES_MIN = 1 << 20;

    private final Supplier<Work> meter;
    private Work last;

    /** The resources that a process has used so far. The bytes are those of storage devices. */
    record Work(Duration cpu, long readBytes, long writtenBytes) {
        static final Work NONE = new Work(Duration.ZERO, 0, 0);

        Work plus(Work other) {
            return new Work(cpu.plus(other.cpu), readBytes + other.readBytes, writtenBytes + other.writtenBytes);
        }
    }

    StartProgress(Supplier<Work> meter) {
        this.meter = meter;
        this.last = meter.get();
    }

    /** Monitors a process and its descendants. */
    public static StartProgress of(ProcessHandle process) {
        return new StartProgress(() -> Stream.concat(Stream.of(process), process.descendants())
                .map(StartProgress::measure)
                .reduce(Work.NONE, Work::plus));
    }

    /** Returns whether the process has made progress since the previous call. */
    public boolean advanced() {
        Work before = last;
        last = meter.get();
        return last.cpu().minus(before.cpu()).compareTo(CPU_MIN) >= 0
                || last.readBytes() > before.readBytes()
                || last.writtenBytes() - before.writtenBytes() >= WRITTEN_BYTES_MIN;
    }

    private static Work measure(ProcessHandle process) {
        Duration cpu = process.info().totalCpuDuration().orElse(Duration.ZERO);
        try {
            String counters = Files.readString(Path.of("/proc", Long.toString(process.pid()), "io"));
            return new Work(cpu, counter(counters, "read_bytes: "), counter(counters, "write_bytes: "));
        } catch (IOException unavailable) {
            // The process has exited, or the kernel has no I/O accounting.
            return new Work(cpu, 0, 0);
        }
    }

    private static long counter(String counters, String label) {
        return counters.lines()
                .filter(line -> line.startsWith(label))
                .mapToLong(line -> Long.parseLong(line.substring(label.length())))
                .sum();
    }
}
