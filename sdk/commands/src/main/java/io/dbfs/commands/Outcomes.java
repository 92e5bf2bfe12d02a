package io.dbfs.commands;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.host.CommandError;
import io.dbfs.natives.NativeException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the items of a command, and reports those that fail while the command continues with the others. Thread-safe. */
public final class Outcomes {
    private final Consumer<String> errors;
    private long items;
    private long failures;
    private int exitCode;
    /** The failure of the only item so far. If no other item follows, it is the last line of the command. */
    private @Nullable CommandError pending;

    /** Work on one item. */
    public interface Step {
        void run() throws IOException;
    }

    /** @param errors prints a line on standard error */
    public Outcomes(Consumer<String> errors) {
        this.errors = errors;
    }

    /** Runs the work for an item and counts it. */
    public void count(Step item) {
        if (attempt(item)) {
            record(null);
        }
    }

    /**
     * Runs a step that counts as an item only if it fails; returns whether it succeeded.
     *
     * @throws StatusRuntimeException if no gateway responds, which ends the command
     */
    public boolean attempt(Step step) {
        try {
            step.run();
            return true;
        } catch (IOException | UncheckedIOException | CommandFailure | FsException e) {
            record(CommandError.about(e));
        } catch (StatusRuntimeException e) {
            if (GatewayFailures.isUnreachable(e)) {
                record(null);
                throw e;
            }
            record(CommandError.about(e));
        }
        return false;
    }

    /** Adds the name of the file to the failures that do not begin with a path. */
    public static Step naming(Object file, Step step) {
        return () -> {
            try {
                step.run();
            } catch (NativeException e) {
                throw CommandFailure.failed(file + ": " + e.getMessage());
            } catch (StatusRuntimeException e) {
                if (GatewayFailures.isUnreachable(e)
                        || String.valueOf(e.getStatus().getDescription()).startsWith("/")) {
                    throw e;
                }
                throw CommandFailure.failed(file + ": " + CommandError.about(e).line());
            }
        };
    }

    private synchronized void record(@Nullable CommandError error) {
        if (pending != null) {
            errors.accept("dbfs: " + pending.line());
            pending = null;
        }
        items++;
        if (error != null) {
            failures++;
            exitCode = Math.max(exitCode, error.exitCode());
            if (items == 1) {
                pending = error;
            } else {
                errors.accept("dbfs: " + error.line());
            }
        }
    }

    /**
     * Ends the command with a failure if an item has failed.
     *
     * @param summary completes "1 of 2", for example "files were not copied"
     */
    public synchronized void finish(String summary) {
        if (failures > 0) {
            throw CommandFailure.of(
                    exitCode, pending != null ? pending.line() : failures + " of " + items + " " + summary);
        }
    }
}
