package io.dbfs.console;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Supplier;

/** Converts command failures to console refusals. */
final class Refused {
    static final int BAD_REQUEST = 400;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int UNAVAILABLE = 503;

    private Refused() {}

    /**
     * The result of a command's code.
     *
     * @throws ConsoleRefusal with the line that the command would print
     */
    static <T> T from(Supplier<T> code) {
        try {
            return code.get();
        } catch (CommandFailure failure) {
            throw new ConsoleRefusal(
                    failure.exitCode() == ExitCode.UNAVAILABLE ? UNAVAILABLE : CONFLICT,
                    String.valueOf(failure.getMessage()));
        } catch (FsException failure) {
            throw new ConsoleRefusal(status(failure.errno()), String.valueOf(failure.getMessage()));
        } catch (StatusRuntimeException failure) {
            throw GatewayFailures.isUnreachable(failure)
                    ? new ConsoleRefusal(UNAVAILABLE, "no gateway is responding")
                    : new ConsoleRefusal(
                            isOverQuota(failure)
                                    ? CONFLICT
                                    : status(failure.getStatus().getCode()),
                            String.valueOf(failure.getStatus().getDescription()));
        }
    }

    /** Browsers repeat a transfer after 503, which does not help here. */
    private static boolean isOverQuota(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        return trailers != null && Errno.EDQUOT.name().equals(trailers.get(Overload.REASON));
    }

    private static int status(Errno errno) {
        return switch (errno) {
            case ETIMEDOUT -> UNAVAILABLE;
            case EACCES, EPERM -> FORBIDDEN;
            case ENOENT -> NOT_FOUND;
            default -> CONFLICT;
        };
    }

    private static int status(Status.Code code) {
        return switch (code) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED -> UNAVAILABLE;
            case PERMISSION_DENIED, UNAUTHENTICATED -> FORBIDDEN;
            case NOT_FOUND -> NOT_FOUND;
            default -> CONFLICT;
        };
    }
}
