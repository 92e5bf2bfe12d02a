package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.Errno;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.common.config.ConfigException;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.MountException;
import io.dbfs.services.Failures;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * An error message for the terminal.
 *
 * @param line one line: the problem and, if possible, what to do
 * @param exitCode one of {@link ExitCode}
 * @param expected false for a bug: the log has the details
 */
public record CommandError(String line, int exitCode, boolean expected) {
    private static final int CAUSES_MAX = 16;
    private static final Map<Class<?>, String> FILE_PROBLEMS = Map.of(
            AccessDeniedException.class, "permission denied",
            NoSuchFileException.class, "no such file or directory",
            FileAlreadyExistsException.class, "already exists",
            NotDirectoryException.class, "not a directory",
            DirectoryNotEmptyException.class, "directory not empty",
            NotLinkException.class, "not a symbolic link",
            FileSystemLoopException.class, "too many levels of symbolic links");

    public CommandError {
        line = Quoting.line(line);
    }

    private CommandError(String line, int exitCode) {
        this(line, exitCode, /* expected= */ true);
    }

    /** Converts a failure to its message. */
    public static CommandError about(Throwable failure) {
        Throwable thrown = unwrap(failure);
        if (thrown instanceof CommandFailure command) {
            return new CommandError(message(command), command.exitCode());
        }
        if (thrown instanceof InvalidPathException path) {
            return new CommandError(
                    Quoting.name(path.getInput()) + ": this local path must be valid UTF-8", ExitCode.USAGE);
        }
        if (thrown instanceof ConfigException) {
            return new CommandError(message(thrown), ExitCode.USAGE);
        }
        if (thrown instanceof DataDirectoryException || thrown instanceof MountException) {
            return new CommandError(message(thrown), ExitCode.FAILED);
        }
        if (cause(thrown, BindException.class) != null) {
            return new CommandError(portBusy(thrown), ExitCode.FAILED);
        }
        if (thrown instanceof StatusRuntimeException rpc) {
            return transport(rpc);
        }
        if (thrown instanceof FsException
                && thrown.getCause() instanceof StatusRuntimeException rpc
                && rpc.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
            return transport(rpc);
        }
        if (thrown instanceof FsException refused) {
            return new CommandError(refused.errno() + ": " + firstLine(refused.explanation()), ExitCode.FAILED);
        }
        if (thrown instanceof FileSystemException file) {
            return new CommandError(fileProblem(file), ExitCode.FAILED);
        }
        if (thrown instanceof IOException) {
            return new CommandError(message(thrown), ExitCode.FAILED);
        }
        return new CommandError("internal error: " + thrown, ExitCode.FAILED, /* expected= */ false);
    }

    /** Returns whether a gateway refused a request with this errno. */
    public static boolean hasErrno(StatusRuntimeException rpc, Errno errno) {
        return errno.name().equals(reason(rpc));
    }

    private static @Nullable String reason(StatusRuntimeException rpc) {
        Metadata trailers = rpc.getTrailers();
        return trailers == null ? null : trailers.get(Failures.REASON);
    }

    private static CommandError transport(StatusRuntimeException rpc) {
        Status status = rpc.getStatus();
        String reason = reason(rpc);
        if (reason != null) {
            return new CommandError(reason + ": " + firstLine(describe(status)), ExitCode.FAILED);
        }
        if (status.getCode() == Status.Code.PERMISSION_DENIED) {
            return new CommandError("permission denied: " + firstLine(describe(status)), ExitCode.FAILED);
        }
        boolean unreachable =
                status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        String description = firstLine(describe(status));
        return unreachable
                ? new CommandError("server cannot be reached: " + description, ExitCode.UNAVAILABLE)
                : new CommandError("server failed: " + description, ExitCode.FAILED);
    }

    private static String describe(Status status) {
        return Objects.requireNonNullElse(
                status.getDescription(), status.getCode().name());
    }

    private static String portBusy(Throwable thrown) {
        String message = message(thrown);
        Throwable cause = thrown;
        for (int depth = 0; depth < CAUSES_MAX && cause != null; depth++) {
            if (message(cause).contains("Cannot assign requested address")) {
                return message + ": the address does not belong to this host (see the key `listen`)";
            }
            cause = cause.getCause();
        }
        return message.contains(":")
                ? message + ": the port is in use by another process, or the address does not belong to this host"
                : "a port to listen on is in use by another process: " + message;
    }

    /** The common kinds of this exception have no reason, only a class. */
    private static String fileProblem(FileSystemException file) {
        String what = FILE_PROBLEMS.getOrDefault(
                file.getClass(), Objects.requireNonNullElse(file.getReason(), "the operation failed"));
        return Quoting.name(String.valueOf(file.getFile())) + ": " + what;
    }

    private static Throwable unwrap(Throwable failure) {
        Throwable current = failure;
        for (int depth = 0; depth < CAUSES_MAX; depth++) {
            Throwable cause = current.getCause();
            boolean wrapper = current instanceof CompletionException
                    || current instanceof ExecutionException
                    || current instanceof java.io.UncheckedIOException;
            if (!wrapper || cause == null) {
                return current;
            }
            current = cause;
        }
        return current;
    }

    private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        Throwable current = failure;
        for (int depth = 0; depth < CAUSES_MAX && current != null; depth++) {
            if (type.isInstance(current)) {
                return type.cast(current);
            }
            current = current.getCause();
        }
        return null;
    }

    private static String message(Throwable failure) {
        return firstLine(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}
