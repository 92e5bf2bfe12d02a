package io.dbfs.supernode.export;

import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.rpc.RecheckedStream;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;

/** Ends the streams of a mount when its export is removed. */
public record ExportedStreams(SupernodeState state) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        PeerIdentity caller = Callers.IDENTITY.get();
        if (caller == null || !caller.isLimited()) {
            return next.startCall(call, headers);
        }
        return RecheckedStream.handler(next, () -> refusal(caller.export())).startCall(call, headers);
    }

    private Optional<StatusRuntimeException> refusal(String export) {
        return state.readHere(names -> names.security().export(export).isPresent())
                ? Optional.empty()
                : Optional.of(Status.PERMISSION_DENIED
                        .withDescription("the export " + export + " has been removed")
                        .asRuntimeException());
    }
}
