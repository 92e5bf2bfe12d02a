package io.dbfs.admin.connection;

import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Classifies the failures of calls to gateways. */
public final class GatewayFailures {
    private GatewayFailures() {}

    /** Returns whether no gateway responded. Failures of the transport carry no reason. */
    public static boolean isUnreachable(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        Status.Code code = failure.getStatus().getCode();
        return (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED)
                && (trailers == null || !trailers.containsKey(Overload.REASON));
    }

    /** Returns whether a path leads to no file. */
    public static boolean isMissing(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        String reason = trailers == null ? null : trailers.get(Overload.REASON);
        return failure.getStatus().getCode() == Status.Code.NOT_FOUND
                || "ENOTDIR".equals(reason)
                || "ELOOP".equals(reason);
    }
}
