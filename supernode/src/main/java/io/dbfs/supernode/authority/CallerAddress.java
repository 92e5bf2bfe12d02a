package io.dbfs.supernode.authority;

import io.dbfs.common.security.Callers;
import io.dbfs.rpc.ClientAddress;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;

/** Sets {@link Callers#ADDRESS} of calls over gRPC. */
public final class CallerAddress implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<String> address = ClientAddress.of(call.getAttributes());
        return address.isPresent()
                ? Contexts.interceptCall(
                        Context.current().withValue(Callers.ADDRESS, address.get()), call, headers, next)
                : next.startCall(call, headers);
    }
}
