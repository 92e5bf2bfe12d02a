package io.dbfs.common;

/**
 * An expected failure of a filesystem operation, reported to the caller as an {@link Errno}. It has no stack trace: ENOENT is a
 * result, not a program error.
 */
public final class FsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Errno errno;
    private final boolean revokedKey;

    /** A failure explained by its errno alone. */
    public FsException(Errno errno) {
        this(errno, errno.name());
    }

    /** A failure with a message for a log line. */
    public FsException(Errno errno, String message) {
        this(errno, message, /* revokedKey= */ false);
    }

    private FsException(Errno errno, String message, boolean revokedKey) {
        super(message, null, false, false);
        this.errno = errno;
        this.revokedKey = revokedKey;
    }

    /** A failure with its cause. */
    public FsException(Errno errno, String message, Throwable cause) {
        super(message, cause, false, false);
        this.errno = errno;
        this.revokedKey = false;
    }

    /** EACCES, because a certificate was requested for a key that has been revoked. */
    public static FsException revokedKey(String message) {
        return new FsException(Errno.EACCES, message, /* revokedKey= */ true);
    }

    /** Returns whether this is a {@link #revokedKey(String)}. An invalid token has the same errno. */
    public boolean isRevokedKey() {
        return revokedKey;
    }

    /** The errno that the program receives. */
    public Errno errno() {
        return errno;
    }

    /** Returns whether a wait was given up, after a timeout or an interrupt. Nothing was refused, and a request may have been applied. */
    public boolean isUnanswered() {
        return errno == Errno.ETIMEDOUT || errno == Errno.EINTR;
    }

    /** Returns the message for a user, which describes the errno in words if the failure has no message of its own. */
    public String explanation() {
        String message = getMessage();
        return message == null || message.isEmpty() || message.equals(errno.name()) ? errno.description() : message;
    }
}
