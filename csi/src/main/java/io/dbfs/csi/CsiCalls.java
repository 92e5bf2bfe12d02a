package io.dbfs.csi;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.fuse.MountException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs calls and maps their failures to the status codes that the CSI specification requires. Thread-safe. */
final class CsiCalls {
    private static final Logger LOG = LoggerFactory.getLogger(CsiCalls.class);

    /** The subjects of the calls in progress. */
    private final ConcurrentHashMap.KeySetView<String, Boolean> busy = ConcurrentHashMap.newKeySet();

    /** Runs the work and replies with its result. */
    <A> void answer(StreamObserver<A> caller, Supplier<A> work) {
        A reply;
        try {
            reply = work.get();
        } catch (RuntimeException e) {
            caller.onError(failure(e));
            return;
        }
        caller.onNext(reply);
        caller.onCompleted();
    }

    /** As above, but refuses a concurrent call for the same volume, snapshot or path with ABORTED, which the caller retries. */
    <A> void answer(StreamObserver<A> caller, String subject, Supplier<A> work) {
        answer(caller, () -> {
            if (!busy.add(subject)) {
                throw refusal(Status.ABORTED, "an earlier call for " + subject + " is still in progress");
            }
            try {
                return work.get();
            } finally {
                busy.remove(subject);
            }
        });
    }

    /** Refuses a call that this driver does not support. */
    static void refuse(StreamObserver<?> caller, String reason) {
        caller.onError(refusal(Status.UNIMPLEMENTED, reason));
    }

    /** Creates the exception for an expected failure. */
    static StatusRuntimeException refusal(Status status, String reason) {
        return status.withDescription(reason).asRuntimeException();
    }

    /** @throws StatusRuntimeException INVALID_ARGUMENT if a required field is missing */
    static String required(String field, String value) {
        if (value.isEmpty()) {
            throw refusal(Status.INVALID_ARGUMENT, field + ": missing");
        }
        return value;
    }

    private static StatusRuntimeException failure(RuntimeException failure) {
        if (failure instanceof StatusRuntimeException expected) {
            return expected;
        }
        if (failure instanceof FsException expected) {
            return refusal(status(expected.errno()), String.valueOf(expected.getMessage()));
        }
        if (failure instanceof MountException expected) {
            return refusal(Status.INTERNAL, String.valueOf(expected.getMessage()));
        }
        LOG.error("a call of the orchestrator failed", failure);
        return refusal(Status.INTERNAL, "the driver failed; see its log");
    }

    private static Status status(Errno errno) {
        return switch (errno) {
            case ENOENT -> Status.NOT_FOUND;
            case EEXIST -> Status.ALREADY_EXISTS;
            case ENOTEMPTY, EOPNOTSUPP -> Status.FAILED_PRECONDITION;
            case ENOSPC, EDQUOT -> Status.RESOURCE_EXHAUSTED;
            case EACCES, EPERM, EROFS -> Status.PERMISSION_DENIED;
            case ETIMEDOUT, ENOTCONN, EAGAIN -> Status.UNAVAILABLE;
            default -> Status.INTERNAL;
        };
    }
}
