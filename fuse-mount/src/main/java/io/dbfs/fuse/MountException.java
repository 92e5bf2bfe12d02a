package io.dbfs.fuse;

import java.nio.file.Path;

/** A mount failed; the message is one line for the user. */
public final class MountException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MountException(String message) {
        super(message);
    }

    /**
     * A refusal by libfuse or fusermount(1).
     *
     * @param words their message, such as "fusermount: mount failed: Operation not permitted"; may be empty
     */
    public static MountException refused(Path directory, String words, String options) {
        return new MountException("cannot mount on " + directory + ": "
                + (words.isEmpty() ? "libfuse refuses the options " + options : words));
    }

    public MountException(String message, Throwable cause) {
        super(message, cause);
    }
}
