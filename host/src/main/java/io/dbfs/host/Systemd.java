package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Programs;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Controls units, and explains why they fail. */
public record Systemd(Runner programs, InstantSource clock) {
    public static final Systemd OF_HOST = new Systemd(Programs::runWithoutTimeout, InstantSource.system());

    private static final String ERROR_PREFIX = "dbfs: ";
    private static final int JOURNAL_LINES_MAX = 50;

    /** Runs a program and waits for it to exit. */
    public interface Runner {
        Programs.Result run(String... command) throws IOException;
    }

    /** Runs systemctl, and throws {@link CommandFailure} if it fails. */
    void control(String... arguments) throws IOException {
        // Without --quiet, notes on symbolic links precede the error.
        Programs.Result result = programs.run(Stream.concat(Stream.of("systemctl", "--quiet"), Stream.of(arguments))
                .toArray(String[]::new));
        if (result.exitCode() != 0) {
            throw CommandFailure.failed("systemctl " + String.join(" ", arguments) + ": " + result.firstLine());
        }
    }

    /**
     * Enables and starts a service. If it fails, it is stopped, unless systemd was already starting it. It stays enabled, so
     * that the health checks report it.
     */
    void enable(String unit) throws IOException {
        control("enable", unit);
        boolean wasStarting =
                programs.run("systemctl", "is-active", unit).firstLine().equals("activating");
        Optional<String> failure = start(unit);
        if (failure.isPresent()) {
            boolean stopped =
                    !wasStarting && programs.run("systemctl", "stop", unit).exitCode() == 0;
            throw CommandFailure.failed(unit + " failed to start" + (stopped ? " and was stopped: " : ": ")
                    + failure.get() + "; correct this and repeat the command (see: journalctl -u " + unit + ")");
        }
    }

    /** Starts a unit or a mount point, and returns the cause if that fails. */
    public Optional<String> start(String unit) throws IOException {
        Instant began = clock.instant();
        Programs.Result result = programs.run("systemctl", "start", unit);
        return result.exitCode() == 0
                ? Optional.empty()
                : Optional.of(loggedCause(unit, began).orElse(result.firstLine()));
    }

    /** Returns the error of the process or, if it has printed none, that of systemd. */
    private Optional<String> loggedCause(String unit, Instant since) throws IOException {
        if (programs.run("journalctl", "--sync").exitCode() != 0) {
            return Optional.empty();
        }
        Programs.Result journal = programs.run(
                "journalctl",
                "--unit=" + unit,
                "--since=@" + since.getEpochSecond(),
                "--lines=" + JOURNAL_LINES_MAX,
                "--output=cat");
        List<String> lines = journal.exitCode() == 0 ? journal.output().lines().toList() : List.of();
        return lines.stream()
                .filter(line -> line.startsWith(ERROR_PREFIX))
                .reduce((earlier, later) -> later)
                .map(line -> line.substring(ERROR_PREFIX.length()))
                .or(() -> lines.stream()
                        .filter(line -> line.startsWith(unit + ": "))
                        .findFirst()
                        .map(line -> line.substring((unit + ": ").length())));
    }
}
