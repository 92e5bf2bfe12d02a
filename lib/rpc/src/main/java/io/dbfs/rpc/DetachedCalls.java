package io.dbfs.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.MethodDescriptor;

/**
 * Keeps outgoing calls from inheriting the cancellation and the deadline of the call that the current thread serves. Work such as
 * write-back is shared by all users of a file, and must not fail because one of them has gone.
 */
final class DetachedCalls implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context served = Context.ROOT.attach();
        try {
            return next.newCall(method, options);
        } finally {
            Context.ROOT.detach(served);
        }
    }
}
