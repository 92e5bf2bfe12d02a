package io.dbfs.daemon.process;

import io.dbfs.common.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** Runs system utilities with a timeout. */
public final class Programs {
    private static final long TIMEOUT_SECONDS = 20;

    private Programs() {}

    /** Runs a program and waits for it to exit. Its combined output must be small. */
    public static Result run(String... command) throws IOException {
        return run(TIMEOUT_SECONDS, command);
    }

    private static Result run(long timeoutSeconds, String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .start();
        try {
            if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return new Result(
                        ExitCode.FAILED,
                        command[0] + " did not exit within " + timeoutSeconds + " s",
                        /* timedOut= */ true);
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.exitValue(), output);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException(command[0] + ": interrupted", e);
        }
    }

    /** Runs a program that enforces its own time limit, as systemctl does with the timeouts of a unit. */
    public static Result runWithoutTimeout(String... command) throws IOException {
        return run(Long.MAX_VALUE, command);
    }

    /** The exit status and output of a program. */
    public record Result(int exitCode, String output, boolean timedOut) {
        /** The result of a program that has exited. */
        public Result(int exitCode, String output) {
            this(exitCode, output, /* timedOut= */ false);
        }

        public String firstLine() {
            return output.lines().findFirst().orElse("status " + exitCode);
        }
    }
}
