package io.dbfs.admin.node;

import io.dbfs.admin.connection.Polling;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The maintenance window of a node that encrypts its data directory. Its cluster can be unavailable meanwhile.
 *
 * @param maintain sets the remaining time of the window
 */
record ConversionWindow(Consumer<Duration> maintain) {
    /** The window is renewed, so that it expires soon if the command is interrupted. */
    private static final Duration LENGTH = Duration.ofHours(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(5);

    void open() {
        maintain.accept(LENGTH);
    }

    /** An unavailable cluster repairs nothing, so the next renewal is soon enough. */
    void renew() {
        var _ = attempt(LENGTH);
    }

    /** Waits for the cluster, because a repeated command would skip the encrypted node and leave the window open. */
    void close() {
        if (!Polling.await(() -> attempt(Duration.ZERO), CLOSE_TIMEOUT)) {
            maintain.accept(Duration.ZERO);
        }
    }

    private boolean attempt(Duration remaining) {
        try {
            maintain.accept(remaining);
            return true;
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            return false;
        }
    }
}
