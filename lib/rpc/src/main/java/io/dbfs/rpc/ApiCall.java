package io.dbfs.rpc;

import io.dbfs.rpc.wire.TransferRate;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The server memory that one call uses: an incomplete request, or a reply that the client has not read. A stream's messages are
 * counted until the next one. Thread-safe, since any thread may reply.
 */
final class ApiCall extends ServerStreamTracer {
    private static final long CALL_BYTES = 4 << 10;
    /** Overhead of a frame: a client may send single bytes. */
    private static final long FRAME_BYTES = 256;

    private static final Context.Key<ApiCall> CURRENT = Context.key("api-call");

    private final ApiConnections connections;
    private final AtomicLong bytes = new AtomicLong();
    private final TransferRate request = new TransferRate();
    private volatile @Nullable ApiConnection connection;

    /** Present while a refusal is safe: a single request has not arrived completely, or the client sends a stream. */
    private final AtomicReference<@Nullable RefusableCall<?, ?>> refusable = new AtomicReference<>();

    private volatile boolean isRefused;
    private volatile boolean hasOneRequest;
    private volatile boolean isReplying;
    /** The last message of a stream was small and is complete, so a refusal would gain nothing. */
    private volatile boolean isLightStream;

    ApiCall(ApiConnections connections) {
        this.connections = connections;
    }

    /** Starts the current call so that it can be refused if the port runs out of memory. */
    static <Q, A> ServerCall.Listener<Q> intercept(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        RefusableCall<Q, A> guarded = new RefusableCall<>(call);
        ApiCall current = Objects.requireNonNull(CURRENT.get());
        current.hasOneRequest = call.getMethodDescriptor().getType().clientSendsOneMessage();
        current.refusable.set(guarded);
        // The port must have room for the call itself, and the call can be refused only from here on.
        current.take(CALL_BYTES);
        return guarded.listener(next.startCall(guarded, headers));
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    boolean isRefusable() {
        return refusable.get() != null && !isLightStream;
    }

    /**
     * Ends the call with a retry hint and releases its memory. Returns false if it is too late for that.
     *
     * @param closer closes the call, because the current thread may hold the lock of another call
     */
    synchronized boolean refuse(Executor closer) {
        RefusableCall<?, ?> call = refusable.getAndSet(null);
        if (call == null) {
            return false;
        }
        isRefused = true;
        call.suspend();
        giveBack();
        closer.execute(
                () -> call.refuse(Overload.refusal("the server has no memory for this request; try again later")));
        return true;
    }

    /** Returns the memory of replies that the client may not have read. */
    long replyBytes() {
        return isReplying ? bytes.get() : 0;
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        ApiConnection current = connections.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        connection = current;
        request.begin(connections.nanoTime());
        if (current != null) {
            current.begin(this);
        }
    }

    @Override
    public void inboundMessage(int number) {
        isReplying = false;
        isLightStream = false;
        giveBackMessages();
        request.begin(connections.nanoTime());
    }

    @Override
    public void inboundWireSize(long count) {
        request.moved(count);
        take(count + FRAME_BYTES);
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long uncompressedSize) {
        request.end();
        if (hasOneRequest) {
            forbidRefusal();
        } else {
            isLightStream = bytes.get() < 2 * CALL_BYTES;
        }
    }

    /** Waits for a concurrent refusal, so that the request cannot reach the service after it. */
    private synchronized void forbidRefusal() {
        refusable.set(null);
    }

    @Override
    public void outboundMessage(int number) {
        isReplying = true;
        giveBackMessages();
    }

    @Override
    public void outboundWireSize(long count) {
        take(count);
    }

    @Override
    public void streamClosed(Status status) {
        request.end();
        ApiConnection current = connection;
        if (current != null) {
            current.end(this);
        }
        giveBack();
    }

    /** The call has ended or is about to end. */
    void giveBack() {
        connections.memory().give(bytes.getAndSet(0));
    }

    private void take(long count) {
        ApiConnection current = connection;
        if (isRefused || (current != null && current.isDisconnected())) {
            return;
        }
        bytes.addAndGet(count);
        connections.memory().add(count);
    }

    private void giveBackMessages() {
        long before = bytes.getAndUpdate(now -> Math.min(now, CALL_BYTES));
        if (before > CALL_BYTES) {
            connections.memory().give(before - CALL_BYTES);
        }
    }

    long bytes() {
        return bytes.get();
    }

    double perNano(long nowNanos) {
        return isRefused ? TransferRate.IDLE : request.perNano(nowNanos);
    }
}
