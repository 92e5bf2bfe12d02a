package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the user's token: in a file or the environment, but never among the arguments, which other users of the host can see. */
public final class TokenSource {
    /** The environment variable with a token. */
    public static final String VARIABLE = "DBFS_TOKEN";

    private static final int BYTES_MAX = 4096;

    private TokenSource() {}

    /**
     * The text of the token; empty if there is none.
     *
     * @param file as the user gave it; null: the variable or, without that, a file of the user if it exists
     * @param variable the value of {@link #VARIABLE}
     * @param ownFile where a user's token is kept
     * @throws CommandFailure if the file cannot be read, or others can read it
     */
    public static Optional<String> find(@Nullable Path file, @Nullable String variable, Path ownFile) {
        if (file != null) {
            return Optional.of(read(file));
        }
        if (variable != null && !variable.isBlank()) {
            return Optional.of(variable);
        }
        return Files.exists(ownFile) ? Optional.of(read(ownFile)) : Optional.empty();
    }

    private static String read(Path file) {
        try {
            if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                throw CommandFailure.usage(
                        file + ": the token is readable by all users of this host (expected: chmod 600)");
            }
            if (Files.size(file) > BYTES_MAX) {
                throw CommandFailure.usage(file + ": too long for a token");
            }
            return UserText.read(file);
        } catch (IOException e) {
            throw CommandFailure.failed(
                    file + ": the token cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }
}
