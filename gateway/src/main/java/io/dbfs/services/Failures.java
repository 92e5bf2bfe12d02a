package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps failures to gRPC statuses, with the POSIX reason as a trailer; files.proto has the list. */
public final class Failures {
    /** The trailer with the reason, such as ENOENT. */
    public static final Metadata.Key<String> REASON = Overload.REASON;

    /** The trailer of a full queue: when to come back, in milliseconds. */
    public static final Metadata.Key<String> RETRY_MILLIS = Overload.RETRY_MILLIS;

    /** Each character can become nine in the header. */
    private static final int MESSAGE_MAX = 500;

    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** An expected failure, or a bug, which is logged and becomes EIO. */
    public static StatusRuntimeException of(RuntimeException failure) {
        if (failure instanceof FsException expected) {
            return status(code(expected.errno()), expected.errno(), expected.explanation());
        }
        LOG.error("a file service failed", failure);
        return status(Status.INTERNAL, Errno.EIO, "the gateway failed; see its log");
    }

    private static StatusRuntimeException status(Status status, Errno reason, String message) {
        // A message may repeat a path. Clients cannot read longer trailers, and end the whole connection.
        String shortened = message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX) + "...";
        if (reason == Errno.EAGAIN) {
            return Overload.refusal(shortened);
        }
        Metadata trailers = new Metadata();
        trailers.put(REASON, reason.name());
        return status.withDescription(shortened).asRuntimeException(trailers);
    }

    private static Status code(Errno errno) {
        return switch (errno) {
            case ENOENT -> Status.NOT_FOUND;
            case EEXIST -> Status.ALREADY_EXISTS;
            case EACCES, EPERM, EROFS -> Status.PERMISSION_DENIED;
            case ENOTDIR, EISDIR, ENOTEMPTY, ELOOP, EXDEV, EBUSY, ESTALE -> Status.FAILED_PRECONDITION;
            case EINVAL, ENAMETOOLONG, E2BIG, ERANGE -> Status.INVALID_ARGUMENT;
            case ECANCELED -> Status.CANCELLED;
            case ESPIPE -> Status.OUT_OF_RANGE;
            case EBADMSG -> Status.DATA_LOSS;
            case EAGAIN, ENFILE, ENOSPC, EDQUOT, EFBIG -> Status.RESOURCE_EXHAUSTED;
            case EOPNOTSUPP, ENOSYS -> Status.UNIMPLEMENTED;
            default -> Status.UNAVAILABLE;
        };
    }
}
