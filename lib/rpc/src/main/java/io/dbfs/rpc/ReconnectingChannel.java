package io.dbfs.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A channel whose calls reset its reconnect backoff. gRPC waits longer after each failed attempt, up to two minutes,
 * and fails calls meanwhile, although their server may have returned. An unused channel keeps backing off. Thread-safe.
 */
public final class ReconnectingChannel extends Channel {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ManagedChannel channel;
    private final LongSupplier nanoTime;
    private final AtomicLong nextAttemptNanos;

    /** @param nanoTime a monotonic clock */
    public ReconnectingChannel(ManagedChannel channel, LongSupplier nanoTime) {
        this.channel = channel;
        this.nanoTime = nanoTime;
        nextAttemptNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /**
     * The call that starts an attempt still fails at once, so that a dead host delays no caller; its retry finds the
     * connection.
     */
    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            long now = nanoTime.getAsLong();
            long due = nextAttemptNanos.get();
            if (now - due >= 0 && nextAttemptNanos.compareAndSet(due, now + INTERVAL_NANOS)) {
                channel.resetConnectBackoff();
            }
        }
        return channel.newCall(method, options);
    }

    @Override
    public String authority() {
        return channel.authority();
    }

    /** Returns the underlying channel, so that its owner can shut it down. */
    public ManagedChannel managed() {
        return channel;
    }
}
