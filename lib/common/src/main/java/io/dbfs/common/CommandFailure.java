package io.dbfs.common;

/** An expected failure of a command: one line for the user, and the exit status. Has no stack trace. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private CommandFailure(int exitCode, String message) {
        super(message, null, false, false);
        this.exitCode = exitCode;
    }

    private CommandFailure(FsException refusal) {
        super(String.valueOf(refusal.getMessage()), refusal, false, false);
        this.exitCode = ExitCode.FAILED;
    }

    /** The command failed because a server refused a request. The refusal is the cause. */
    public static CommandFailure refused(FsException refusal) {
        return new CommandFailure(refusal);
    }

    /** The command failed. */
    public static CommandFailure failed(String message) {
        return new CommandFailure(ExitCode.FAILED, message);
    }

    /** The command was used incorrectly. */
    public static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }

    /** The target is not running or cannot be reached. */
    public static CommandFailure unavailable(String message) {
        return new CommandFailure(ExitCode.UNAVAILABLE, message);
    }

    /** Another process has already reported the error; this one exits with its status. */
    public static CommandFailure of(int exitCode, String message) {
        return new CommandFailure(exitCode, message);
    }

    public int exitCode() {
        return exitCode;
    }
}
