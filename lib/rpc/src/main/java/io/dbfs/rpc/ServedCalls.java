package io.dbfs.rpc;

import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the unary calls that a process serves, and tracks them while they run. Failures are those of the transport:
 * refusals travel in replies. Streams last as long as their clients and are left out. Thread-safe.
 */
final class ServedCalls implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ServedCalls.class);
    private static final long LOGGED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final CallTimes times;
    private final RequestsInFlight requests;

    ServedCalls(CallTimes times, RequestsInFlight requests) {
        this.times = times;
        this.requests = requests;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (method.getType() != MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        ServedRequest request = requests.begin(method.getFullMethodName(), call.getAttributes());
        try {
            return new Work<>(next.startCall(new Measured<>(call, request), headers), request);
        } catch (RuntimeException e) {
            request.end();
            throw e;
        }
    }

    private final class Measured<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final ServedRequest request;
        private final long began = times.now();
        private final long operation = CurrentOperation.id();

        Measured(ServerCall<Q, A> call, ServedRequest request) {
            super(call);
            this.request = request;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            request.end();
            String method = getMethodDescriptor().getFullMethodName();
            long took = times.now() - began;
            times.of(method).took(took, status.isOk() ? null : status.getCode().name());
            // A slow call is logged only if a client operation is waiting for it.
            if (took >= LOGGED_NANOS && operation != CurrentOperation.NONE) {
                CurrentOperation.run(
                        operation, () -> LOG.warn("{} took {} ms", method, TimeUnit.NANOSECONDS.toMillis(took)));
            }
            super.close(status, trailers);
        }
    }

    /** Runs the method. */
    private static final class Work<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServedRequest request;

        Work(ServerCall.Listener<Q> method, ServedRequest request) {
            super(method);
            this.request = request;
        }

        @Override
        public void onHalfClose() {
            ServedRequest.run(request, super::onHalfClose);
        }

        @Override
        public void onCancel() {
            request.end();
            super.onCancel();
        }

        /** Also runs if the method throws, in which case the call is closed without passing through this wrapper. */
        @Override
        public void onComplete() {
            request.end();
            super.onComplete();
        }
    }
}
