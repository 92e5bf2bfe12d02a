package io.dbfs.backup.restic;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.daemon.process.Programs;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One execution of restic. The thread that calls {@link #run} waits for it, and other threads call the consumers of its output. */
final class ResticProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ResticProcess.class);
    private static final long POLL_MILLIS = 100;
    private static final Duration STALL_TIMEOUT = Duration.ofHours(1);
    private static final long STOP_TIMEOUT_SECONDS = 5;
    private static final Duration UNLOCK_TIMEOUT = Duration.ofSeconds(20);

    /** restic receives SIGINT if this process dies. It has no terminal, so that ssh cannot ask for a password. */
    private static final List<String> WRAPPER = List.of("setpriv", "--pdeathsig", "INT", "setsid");

    final ProcessBuilder builder;
    final ResticErrors errors = new ResticErrors();
    private final RepositoryAccess access;
    private final Cancellation cancellation;
    private Predicate<JsonObject> messages = message -> false;
    private Consumer<String> errorLines = line -> {};
    private StallTimer timer = new StallTimer(STALL_TIMEOUT, /* countsReads= */ true);
    private Optional<FullDiskWatch> disk = Optional.empty();

    ResticProcess(RepositoryAccess access, Cancellation cancellation, List<String> arguments) {
        this.access = access;
        this.cancellation = cancellation;
        List<String> command = new ArrayList<>(WRAPPER);
        command.add(program()
                .orElseThrow(() -> CommandFailure.failed(
                        "restic is not installed on this host; install it with: sudo apt-get install restic"))
                .toString());
        command.addAll(arguments);
        builder = new ProcessBuilder(command).directory(new File("/")).redirectInput(new File("/dev/null"));
        access.applyTo(builder.environment());
        builder.environment().put("TZ", "UTC");
        builder.environment().put("RESTIC_PROGRESS_FPS", "2");
    }

    static Optional<Path> program() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, "restic"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Sets the consumer of the JSON messages on both streams, which returns whether it has used one. */
    void onMessages(Predicate<JsonObject> consumer) {
        messages = consumer;
    }

    void onErrorLines(Consumer<String> consumer) {
        errorLines = consumer;
    }

    /** Sets a short timeout. Without one, restic is stopped after an hour in which it has read no data and not {@link #progressed}. */
    void limitTime(Duration timeout) {
        timer = new StallTimer(timeout, /* countsReads= */ false);
    }

    void watch(FullDiskWatch watch) {
        disk = Optional.of(watch);
    }

    void progressed() {
        timer.progressed();
        disk.ifPresent(FullDiskWatch::progressed);
    }

    /** Runs restic, fails unless it succeeds, and returns its standard output. */
    String output() throws IOException {
        StringBuilder text = new StringBuilder();
        requireSuccess(run(line -> text.append(line).append('\n')));
        return text.toString();
    }

    /** Runs restic, and fails unless it succeeds. */
    void complete() throws IOException {
        requireSuccess(run());
    }

    int run() throws IOException {
        return run(line -> LOG.debug("restic: {}", access.redact(line)));
    }

    /** Runs restic, and returns its exit status. It has exited when this method returns or fails. */
    int run(Consumer<String> output) throws IOException {
        cancellation.check();
        LOG.debug("running {}", builder.command());
        Process process = builder.start();
        // The output can outlast restic, if a program that it has started keeps a pipe open.
        CompletableFuture<Void> finished = CompletableFuture.allOf(
                process.onExit(),
                read(process.getInputStream(), output),
                read(process.getErrorStream(), this::addError));
        try {
            while (!awaitBriefly(finished)) {

                if (errors.isRetryingInVain()) {
                    stop(process);
                    return ExitCode.FAILED;
                }
                boolean isFull = disk.filter(watch -> watch.isStuck(process)).isPresent();
                if (isFull || cancellation.isCancelled() || timer.isStalled(process)) {
                    CommandFailure failure = failure(
                            isFull
                                    ? ResticErrors.Cause.FULL.advice
                                    : "it does not respond; check its address and the network, and that it has free space");
                    stop(process);
                    cancellation.check();
                    throw failure;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
        cancellation.check();
        return process.exitValue();
    }

    private static boolean awaitBriefly(CompletableFuture<Void> finished) throws IOException, InterruptedException {
        try {
            finished.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException running) {
            return false;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IOException("the output of restic cannot be read", failure);
        }
    }

    private void addError(String line) {
        String safe = access.redact(line);
        LOG.debug("restic: {}", safe);
        errors.add(safe);
        errorLines.accept(safe);
    }

    /** restic 0.14 exits with status 0 after SIGINT. */
    void requireSuccess(int status) {
        if (status != 0 || errors.has(ResticErrors.Cause.INTERRUPTED)) {
            throw failure(
                    status > 128
                            ? "restic was killed by signal " + (status - 128)
                                    + "; check that the host has enough memory"
                            : "restic exited with status " + status);
        }
    }

    CommandFailure failure(String otherwise) {
        return CommandFailure.failed("repository " + access + ": " + errors.explain(otherwise));
    }

    private CompletableFuture<Void> read(InputStream stream, Consumer<String> text) {
        return CompletableFuture.runAsync(
                () -> {
                    try (BufferedReader lines =
                            new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                        lines.lines().forEach(line -> dispatch(line, text));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> DaemonThreads.start("restic-output", task));
    }

    private void dispatch(String line, Consumer<String> text) {
        if (!line.startsWith("{\"message_type\"") || !line.endsWith("}")) {
            text.accept(line);
            return;
        }
        JsonObject message = JsonParser.parseString(line).getAsJsonObject();
        if (!messages.test(message)) {
            (message.has("message") ? message.get("message").getAsString() : line)
                    .lines()
                    .forEach(text);
        }
    }

    /** restic 0.14 removes its lock only after SIGINT, which Java cannot send, and only when its current uploads have ended. */
    private void stop(Process process) throws IOException, InterruptedException {
        if (!process.isAlive()) {
            return;
        }
        Programs.Result sent = Programs.run("sh", "-c", "kill -INT " + process.pid());
        if (sent.exitCode() != 0 || !process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (Collections.disjoint(builder.command(), List.of("unlock", "--no-lock"))) {
                removeStaleLock();
            }
        }
    }

    /** Only this host can tell at once that the lock is stale. If this fails, a later run removes it. */
    private void removeStaleLock() throws IOException {
        ResticProcess unlock = new ResticProcess(access, new Cancellation(), List.of("unlock"));
        unlock.limitTime(UNLOCK_TIMEOUT);
        try {
            unlock.complete();
        } catch (CommandFailure failure) {
            LOG.debug("the lock stays: {}", failure.getMessage());
        }
    }
}
