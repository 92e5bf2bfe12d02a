package io.dbfs.daemon.process;

import io.dbfs.common.concurrent.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends keep-alive messages to the systemd watchdog, which restarts the service if they stop. They stop if threads are
 * deadlocked, which is logged, or if the whole process hangs.
 */
public final class ServiceWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceWatchdog.class);
    /** The number of messages per watchdog timeout. It allows for one late and one lost message. */
    private static final int REPORTS_PER_TIMEOUT = 3;

    private final Runnable report;
    private boolean blocked;

    ServiceWatchdog(Runnable report) {
        this.report = report;
    }

    /** Sends keep-alive messages until the process exits. Does nothing if the unit has no watchdog. */
    public static void begin() {
        Duration time = time(System.getenv(), ProcessHandle.current().pid());
        if (time.isZero()) {
            return;
        }
        ServiceWatchdog watchdog = new ServiceWatchdog(SystemdNotifier::alive);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("watchdog"));
        long period = Math.max(1, time.toMillis() / REPORTS_PER_TIMEOUT);
        var _ = timer.scheduleAtFixedRate(watchdog::check, 0, period, TimeUnit.MILLISECONDS);
    }

    /** Returns the watchdog timeout as sd_watchdog_enabled(3) defines it, or zero if this process has none. */
    static Duration time(Map<String, String> environment, long pid) {
        String micros = environment.getOrDefault("WATCHDOG_USEC", "");
        String watched = environment.getOrDefault("WATCHDOG_PID", Long.toString(pid));
        return micros.matches("[0-9]{1,15}") && watched.equals(Long.toString(pid))
                ? Duration.of(Long.parseLong(micros), ChronoUnit.MICROS)
                : Duration.ZERO;
    }

    /** Sends a keep-alive message unless there is a deadlock. */
    void check() {
        List<String> deadlocked = deadlockedThreads();
        if (deadlocked.isEmpty()) {
            report.run();
        } else if (!blocked) {
            blocked = true;
            LOG.error("deadlock: the watchdog will restart this process: {}", String.join("; ", deadlocked));
        }
    }

    private static List<String> deadlockedThreads() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long[] ids = threads.findDeadlockedThreads();
        return ids == null
                ? List.of()
                : Arrays.stream(threads.getThreadInfo(ids, 1))
                        .filter(Objects::nonNull)
                        .map(ServiceWatchdog::describe)
                        .toList();
    }

    private static String describe(ThreadInfo thread) {
        return thread.getThreadName() + " waits for " + thread.getLockName() + " of " + thread.getLockOwnerName();
    }
}
