package io.dbfs.rpc.leader;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.wire.WireChannel;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** A request with the code to read its reply. It can be sent to several processes, one after another. Immutable. */
public final class RemoteCall<R> {
    private final String method;
    private final Exchange<R> exchange;

    @FunctionalInterface
    private interface Exchange<R> {
        R send(Channel channel, long timeoutNanos) throws InterruptedException;
    }

    private RemoteCall(String method, Exchange<R> exchange) {
        this.method = method;
        this.exchange = exchange;
    }

    /** A request whose reply has a refusal, which {@link #send} throws. */
    public static <Q, A> RemoteCall<A> of(MethodDescriptor<Q, A> method, Q request) {
        return new RemoteCall<>(method.getFullMethodName(), (channel, timeoutNanos) -> {
            A reply = exchange(method, request, channel, timeoutNanos);
            Refusals.check(Refusals.in(reply));
            return reply;
        });
    }

    /** Checks whether a process responds; needs neither disk nor quorum. */
    static RemoteCall<?> probe() {
        MethodDescriptor<DescribeRequest, ?> method = WireGrpc.getDescribeMethod();
        return new RemoteCall<Object>(
                method.getFullMethodName(),
                (channel, timeoutNanos) ->
                        exchange(method, DescribeRequest.getDefaultInstance(), channel, timeoutNanos));
    }

    /** The same request with a converted reply. */
    public <T> RemoteCall<T> map(Function<R, T> translation) {
        return new RemoteCall<>(method, (channel, timeoutNanos) -> {
            R reply = exchange.send(channel, timeoutNanos);
            try {
                return translation.apply(reply);
            } catch (IllegalArgumentException e) {
                throw new FsException(Errno.EIO, method + " returned an invalid reply: " + e.getMessage(), e);
            }
        });
    }

    /** The same request, which ends with an empty result if it is no longer wanted before an attempt. */
    public RemoteCall<Optional<R>> onlyWhile(BooleanSupplier isWanted) {
        return new RemoteCall<>(
                method,
                (channel, timeoutNanos) ->
                        isWanted.getAsBoolean() ? Optional.of(exchange.send(channel, timeoutNanos)) : Optional.empty());
    }

    /** The full method name, for messages. */
    public String method() {
        return method;
    }

    /**
     * Sends the request and blocks until the reply arrives.
     *
     * @throws FsException the errno of a refusal; EIO for an invalid reply
     * @throws io.dbfs.common.NotLeaderRefusal when another process leads
     * @throws io.grpc.StatusRuntimeException when no reply arrived; DEADLINE_EXCEEDED after the timeout
     */
    public R send(Channel channel, long timeoutNanos) throws InterruptedException {
        return exchange.send(channel, timeoutNanos);
    }

    private static <Q, A> A exchange(MethodDescriptor<Q, A> method, Q request, Channel channel, long timeoutNanos)
            throws InterruptedException {
        // Calls of the framed TCP protocol are complete when they return. Those of gRPC itself, used in tests, need the
        // wait below.
        CallOptions options = CallOptions.DEFAULT.withOption(WireChannel.TIMEOUT_NANOS, timeoutNanos);
        Future<A> reply = ClientCalls.futureUnaryCall(channel.newCall(method, options), request);
        try {
            return reply.get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            reply.cancel(true);
            throw Status.DEADLINE_EXCEEDED.withDescription("no reply").asRuntimeException();
        } catch (InterruptedException e) {
            reply.cancel(true);
            throw e;
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    /** Takes the result from a supplier, which may throw, if the server is of a release that lacks the method. */
    public RemoteCall<R> ifUnimplemented(Supplier<R> fallback) {
        return new RemoteCall<>(method, (channel, timeoutNanos) -> {
            try {
                return exchange.send(channel, timeoutNanos);
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                    throw failure;
                }
                return fallback.get();
            }
        });
    }
}
