package io.dbfs.test.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One {@code dbfs} process, a JVM of its own, that can be killed, paused and started again. For a mount with a keeper,
 * it stands for both the keeper and the daemon.
 */
public final class ServerProcess implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int LOG_END_LINES = 15;

    private static final String KEEPER_CLASS = "io.dbfs.daemon.keeper.KeeperMain";

    private final String name;
    private final Supplier<ProcessBuilder> command;
    private final Path log;
    private @Nullable Process process;
    private boolean hasKeeper;

    ServerProcess(String name, Path log, Supplier<ProcessBuilder> command) {
        this.name = name;
        this.log = log;
        this.command = command;
    }

    public String name() {
        return name;
    }

    /** Starts it, or starts it again. */
    public void start() {
        ProcessBuilder builder =
                command.get().redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        hasKeeper =
                builder.command().contains(KEEPER_CLASS) || builder.command().contains("--keeper");
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until it is ready, and fails as soon as it or one of the servers that it needs exits. */
    public void awaitReady(BooleanSupplier ready, List<ServerProcess> needed) {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!ready.getAsBoolean()) {
            requireAlive();
            needed.forEach(ServerProcess::requireAlive);
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        name + " was not ready within " + START_TIMEOUT.toSeconds() + " s; its log ends:\n" + logEnd());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Whether it runs now. */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns the ID of the process that does the work, which for a keeper is its current daemon. */
    public long pid() {
        return hasKeeper
                ? requireAlive()
                        .children()
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(name + " has no daemon; its log ends:\n" + logEnd()))
                        .pid()
                : running().pid();
    }

    /** Sends SIGKILL, and waits until it is gone. A keeper dies with its daemon, as in a crash of the host. */
    public void kill() {
        requireAlive();
        close();
    }

    /** SIGSTOP. */
    public void pause() {
        signal("STOP");
    }

    /** SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** SIGTERM, and waits until it has ended by itself. */
    public void stop() {
        requireAlive().destroy();
        awaitExit();
    }

    /** What it printed and logged so far. */
    public String log() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the last lines of the log, for a failure's message. */
    public String logEnd() {
        List<String> lines = log().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_END_LINES), lines.size()));
    }

    private void signal(String signal) {
        requireAlive();
        Shell.run(Path.of("/"), "kill -" + signal + " " + pid());
    }

    /** Fails with the exit status and the log if the process has exited although the test did not stop it. */
    private Process requireAlive() {
        Process current = running();
        if (!current.isAlive()) {
            throw new AssertionError(
                    name + " exited unexpectedly with status " + current.exitValue() + "; its log:\n" + log());
        }
        return current;
    }

    private void awaitExit() {
        try {
            if (!running().waitFor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError(
                        name + " did not end within " + STOP_TIMEOUT.toSeconds() + " s; its log:\n" + log());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while " + name + " stops", e);
        }
    }

    private Process running() {
        if (process == null) {
            throw new IllegalStateException(name + " was never started");
        }
        return process;
    }

    /** Ends it whatever it does. */
    @Override
    public void close() {
        if (process == null) {
            return;
        }
        List<ProcessHandle> daemons = hasKeeper ? process.children().toList() : List.of();
        // The keeper goes first, or it would start another daemon.
        process.destroyForcibly();
        daemons.forEach(ProcessHandle::destroyForcibly);
        awaitExit();
        daemons.forEach(daemon -> daemon.onExit()
                .orTimeout(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join());
    }
}
