package io.dbfs.server;

import io.dbfs.common.DataDirectoryException;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;

/** Adds context to start failures. */
final class StartFailures {
    private StartFailures() {}

    /** Starts a server with a data directory. */
    @FunctionalInterface
    interface Start<T> {
        T run() throws IOException;
    }

    /** Starts a server; failures name its data directory, which the system's message for a full disk does not. */
    static <T> T naming(Path data, Start<T> start) throws IOException {
        try {
            return start.run();
        } catch (DataDirectoryException | BindException named) {
            throw named;
        } catch (IOException failure) {
            String message = String.valueOf(failure.getMessage());
            if (message.contains(data.toString())) {
                throw failure;
            }
            throw new IOException(data + ": " + message, failure);
        }
    }
}
