package io.dbfs.rpc.wire;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One unary call at the server. */
final class UnaryServerCall<Q, A> extends ServerCall<Q, A> {
    private static final Logger LOG = LoggerFactory.getLogger(UnaryServerCall.class);

    private final MethodDescriptor<Q, A> method;
    private final WireConnection connection;
    private final Attributes caller;
    private @Nullable Listener<Q> listener;
    private @Nullable A reply;
    private boolean ended;
    private boolean cancelled;

    UnaryServerCall(MethodDescriptor<Q, A> method, WireConnection connection, Attributes caller) {
        this.method = method;
        this.caller = caller;
        this.connection = connection;
    }

    /** Runs the method. An exception ends the call, as in gRPC. */
    void begin(Listener<Q> handler, Q request) {
        synchronized (this) {
            listener = handler;
        }
        try {
            handler.onReady();
            handler.onMessage(request);
            handler.onHalfClose();
        } catch (RuntimeException e) {
            LOG.warn("{} failed", method.getFullMethodName(), e);
            close(Status.fromThrowable(e), new Metadata());
        }
    }

    /** The client has disconnected, with or without its reply. */
    void connectionEnded() {
        Listener<Q> handler;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            cancelled = true;
            handler = listener;
        }
        if (handler != null) {
            handler.onCancel();
        }
    }

    @Override
    public void request(int messages) {
        // No flow control: the only request has been received.
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // Response headers are not supported.
    }

    @Override
    public synchronized void sendMessage(A message) {
        reply = message;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        Listener<Q> handler;
        A message;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            handler = listener;
            message = reply;
        }
        // The client may send its next request after the reply.
        connection.releasePayload();
        send(status, message);
        if (handler != null) {
            handler.onComplete();
        }
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    private void send(Status status, @Nullable A message) {
        ByteBuffer bytes = status.isOk() && message != null ? CallMessages.encode(message) : ByteBuffer.allocate(0);
        Status reported = status;
        if (status.isOk() && message == null) {
            reported = Status.INTERNAL.withDescription("no reply");
        } else if (bytes.remaining() > WireConnection.PAYLOAD_BYTES_MAX) {
            reported = Status.INTERNAL.withDescription("reply of " + bytes.remaining() + " bytes");
            bytes = ByteBuffer.allocate(0);
        }
        try {
            connection.reply(CallMessages.replyHeader(reported), bytes);
        } catch (IOException e) {
            // The client retries; the operation is idempotent.
            LOG.debug("reply to {}: {}", connection, e.toString());
            connection.close();
        }
    }

    @Override
    public synchronized boolean isCancelled() {
        return cancelled;
    }

    @Override
    public Attributes getAttributes() {
        return caller;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }
}
