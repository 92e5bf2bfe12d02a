package io.dbfs.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * A call that any thread can end while its service works on it. The client receives the refusal, no further message passes
 * in either direction, and the service sees a cancelled call. Thread-safe.
 */
final class RefusableCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    @GuardedBy("this")
    private boolean closed;

    private volatile boolean refused;

    RefusableCall(ServerCall<Q, A> call) {
        super(call);
    }

    /** Returns the listener to use in place of the service's. */
    Listener<Q> listener(Listener<Q> service) {
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onMessage(Q message) {
                if (!refused) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onComplete() {
                if (refused) {
                    super.onCancel();
                } else {
                    super.onComplete();
                }
            }
        };
    }

    /** Stops all messages without taking a lock. {@link #refuse} must follow. */
    void suspend() {
        refused = true;
    }

    /** Ends the call, unless it has ended. */
    synchronized void refuse(StatusRuntimeException refusal) {
        if (!closed) {
            refused = true;
            closed = true;
            super.close(refusal.getStatus(), Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new));
        }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!refused) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(A message) {
        if (!refused) {
            super.sendMessage(message);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!closed && !refused) {
            closed = true;
            super.close(status, trailers);
        }
    }

    @Override
    public boolean isReady() {
        return !refused && super.isReady();
    }

    @Override
    public boolean isCancelled() {
        return refused || super.isCancelled();
    }
}
