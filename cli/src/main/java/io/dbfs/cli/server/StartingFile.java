package io.dbfs.cli.server;

import io.dbfs.admin.connection.Polling;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.host.CommandError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that exists from the start of a server until the server has rejoined its group. Readiness probes test it, which is far
 * cheaper than a command that starts a JVM.
 */
final class StartingFile {
    static final String VARIABLE = "DBFS_STARTING_FILE";

    private static final Logger LOG = LoggerFactory.getLogger(StartingFile.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final Path path;
    private volatile boolean stopping;

    private StartingFile(Path path) {
        this.path = path;
    }

    /** Creates the file if it has a name, or sets its modification time to now. */
    static Optional<StartingFile> create(@Nullable String name) {
        if (name == null || name.isEmpty()) {
            return Optional.empty();
        }
        Path path = Path.of(name);
        try {
            if (Files.exists(path) && (!Files.isRegularFile(path) || Files.size(path) > 0)) {
                throw unusable(path + " exists and is not an empty file");
            }
            Files.write(path, new byte[0]);
        } catch (IOException e) {
            throw unusable(CommandError.about(e).line());
        }
        return Optional.of(new StartingFile(path));
    }

    private static CommandFailure unusable(String cause) {
        return CommandFailure.usage(cause + "; set " + VARIABLE + " to a new file in a writable directory");
    }

    /** Removes the file in the background as soon as the condition holds. Closing the result abandons that. */
    AutoCloseable removeWhen(BooleanSupplier rejoined) {
        LOG.info("this server is not ready until it has caught up with its group");
        DaemonThreads.start("await-group", () -> {
            while (Polling.pause(POLL_INTERVAL) && !stopping) {
                if (tryToRemove(rejoined)) {
                    return;
                }
            }
        });
        return () -> stopping = true;
    }

    private boolean tryToRemove(BooleanSupplier rejoined) {
        try {
            if (rejoined.getAsBoolean()) {
                Files.deleteIfExists(path);
                LOG.info("this server is ready, and has removed {}", path);
                return true;
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot report whether this server is ready, retrying: {}", e.toString());
        }
        return false;
    }
}
