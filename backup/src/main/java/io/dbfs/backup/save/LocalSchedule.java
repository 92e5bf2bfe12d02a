package io.dbfs.backup.save;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.host.Background;
import io.dbfs.host.CommandError;
import io.dbfs.proto.BackupTargetStatus;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the backups that are due in a system of {@code dbfs up}, which has no systemd timer. Each run is a process of its own. */
public final class LocalSchedule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSchedule.class);
    private static final long PERIOD_SECONDS = 60;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final String supernode;
    private final TransportSecurity security;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("content-backups"));
    private volatile @Nullable Process running;

    public LocalSchedule(String supernode, TransportSecurity security) {
        this.supernode = supernode;
        this.security = security;
        Future<?> _ = timer.scheduleWithFixedDelay(this::check, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    private void check() {
        try (AdminClient admin = new AdminClient(List.of(supernode), TIMEOUT, security)) {
            if (admin.backupTargets().list().stream().anyMatch(BackupTargetStatus::hasDueMillis)
                    && !timer.isShutdown()) {
                run();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "the content backups were not started, which will be retried: {}",
                    CommandError.about(e).line());
        }
    }

    private void run() throws IOException {
        List<String> command = new ArrayList<>(Background.self());
        command.addAll(List.of("backup", "run", "--if-due", "--supernodes", supernode));
        Process process = new ProcessBuilder(command)
                .directory(new File("/"))
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        running = process;
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(line -> LOG.info("content backup: {}", line));
        }
    }

    /** Interrupts a running backup, and lets it clean up while the servers still run. */
    @Override
    public void close() {
        timer.shutdown();
        Process process = running;
        if (process != null) {
            process.toHandle().destroy();
            process.onExit()
                    .completeOnTimeout(process, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }
}
