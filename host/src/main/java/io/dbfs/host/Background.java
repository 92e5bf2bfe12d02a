package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.daemon.process.StartProgress;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Restarts this command as a background process in its own session, and waits until it is ready. The process signals readiness by
 * closing its standard output ({@link #released}); earlier output is printed here.
 */
public final class Background {
    private static final String MARK = "DBFS_IN_BACKGROUND";
    /** The class is given by name because this package must not depend on it. */
    private static final String MAIN_CLASS = "io.dbfs.cli.Dbfs";

    /** The last line of output from a process that is ready. It is not printed. */
    private static final String READY_LINE = "\0ready";

    private Background() {}

    /**
     * Runs {@code dbfs} with these arguments in the background.
     *
     * @param errors file for its standard error
     * @return its process id
     * @throws CommandFailure with its error message if it exits before it is ready
     */
    public static long start(List<String> arguments, Path errors, PrintWriter out) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(self());
        command.addAll(arguments);
        PrivateDirectory.prepareFor(errors);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectError(errors.toFile());
        builder.environment().put(MARK, "1");
        Process process = builder.start();
        CompletableFuture<Boolean> released =
                CompletableFuture.supplyAsync(() -> relay(process, out), DaemonThreads.executor("background-output"));
        try {
            boolean ready = awaitRelease(released, StartProgress.of(process.toHandle()));
            requireRunning(process, ready, errors);
            return process.pid();
        } catch (TimeoutException e) {
            throw CommandFailure.failed("no progress for " + StartProgress.STALL_TIMEOUT.toSeconds()
                    + " s, still starting as process " + process.pid() + "; see " + errors);
        } catch (ExecutionException e) {
            throw new IOException("background process: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Waits for as long as the process makes progress. */
    private static boolean awaitRelease(CompletableFuture<Boolean> released, StartProgress progress)
            throws ExecutionException, InterruptedException, TimeoutException {
        Duration stalled = Duration.ZERO;
        while (true) {
            try {
                return released.get(StartProgress.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                stalled = progress.advanced() ? Duration.ZERO : stalled.plus(StartProgress.INTERVAL);
                if (stalled.compareTo(StartProgress.STALL_TIMEOUT) >= 0) {
                    throw e;
                }
            }
        }
    }

    /** Whether this process was started by {@link #start}. */
    public static boolean isBackground() {
        return System.getenv(MARK) != null;
    }

    /** Called in the background process: it is ready, and the parent can return. */
    public static void released() {
        if (isBackground()) {
            System.out.println(READY_LINE);
            // The JDK redirects descriptor 1 to /dev/null instead of closing it.
            System.out.close();
        }
    }

    /** The launcher, which selects JVM flags by role; without one, the current JVM's command line. */
    public static List<String> self() {
        String launcher = System.getProperty("dbfs.launcher");
        if (launcher != null) {
            return List.of(launcher);
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        return List.copyOf(command);
    }

    /** Prints the output of a process until it is closed, and returns whether the process is ready. */
    private static boolean relay(Process process, PrintWriter out) {
        boolean ready = false;
        Iterator<String> lines =
                process.inputReader(StandardCharsets.UTF_8).lines().iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.equals(READY_LINE)) {
                ready = true;
            } else {
                out.println(line);
                out.flush();
            }
        }
        return ready;
    }

    /** A process that has closed its output without being ready is about to exit. One that was ready may still fail right away. */
    private static void requireRunning(Process process, boolean ready, Path errors)
            throws IOException, InterruptedException {
        if (!ready) {
            process.waitFor();
        } else if (!process.waitFor(200, TimeUnit.MILLISECONDS)) {
            return;
        }
        String complaint = lastLine(errors);
        throw CommandFailure.of(Math.max(ExitCode.FAILED, process.exitValue()), complaint);
    }

    private static String lastLine(Path errors) throws IOException {
        return Files.readAllLines(errors).stream()
                .filter(line -> !line.isBlank())
                .reduce((first, second) -> second)
                .map(line -> line.startsWith("dbfs: ") ? line.substring("dbfs: ".length()) : line)
                .orElse("the process exited during startup; see " + errors);
    }
}
