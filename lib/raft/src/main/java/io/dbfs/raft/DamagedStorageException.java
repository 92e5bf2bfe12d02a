package io.dbfs.raft;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file of a replica is corrupt or missing: acknowledged data is lost here. */
public final class DamagedStorageException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final String message;

    /**
     * @param file the damaged file
     * @param detail the problem and its position; the message is one line for the administrator
     */
    public DamagedStorageException(Path file, String detail) {
        this.file = file.toString();
        this.message = file + " is damaged: " + detail;
    }

    /** With the failure that revealed the damage. */
    public DamagedStorageException(Path file, String detail, Throwable cause) {
        super(cause);
        this.file = file.toString();
        this.message = file + " is damaged: " + detail;
    }

    @Override
    public String getMessage() {
        return message;
    }

    /** Whether the damaged file is this directory or within it. */
    public boolean isIn(Path directory) {
        return Path.of(file).startsWith(directory);
    }

    /** The damage among the causes of a failure; null if there is none. */
    public static @Nullable DamagedStorageException in(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedStorageException damage) {
                return damage;
            }
        }
        return null;
    }
}
