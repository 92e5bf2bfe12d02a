package io.dbfs.rpc.wire;

import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.security.SystemMismatchException;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One unary call at the client, which runs within {@link #halfClose}. {@link #cancel} from another thread ends it early.
 */
final class UnaryClientCall<Q, A> extends ClientCall<Q, A> implements RequestWait {
    private final WirePool pool;
    private final String address;
    private final MethodDescriptor<Q, A> method;
    private final Duration timeout;
    private @Nullable Listener<A> listener;
    private @Nullable Q request;
    private volatile boolean cancelled;
    private volatile WirePool.@Nullable Lent lent;

    UnaryClientCall(WirePool pool, String address, MethodDescriptor<Q, A> method, long timeoutNanos) {
        this.pool = pool;
        this.address = address;
        this.method = method;
        this.timeout = Duration.ofNanos(timeoutNanos);
    }

    @Override
    public void start(Listener<A> responses, Metadata headers) {
        listener = responses;
    }

    @Override
    public void request(int messages) {
        // No flow control: there is one reply.
    }

    @Override
    public void sendMessage(Q message) {
        request = message;
    }

    @Override
    public void halfClose() {
        Listener<A> responses = Objects.requireNonNull(listener, "listener");
        ByteBuffer bytes = CallMessages.encode(Objects.requireNonNull(request, "request"));
        ServedRequest.waitFor(this);
        try {
            Reply reply = exchange(bytes);
            if (reply.status().isOk()) {
                responses.onMessage(CallMessages.decode(method.getResponseMarshaller(), reply.message()));
            }
            responses.onClose(reply.status(), new Metadata());
        } catch (IOException e) {
            responses.onClose(statusOf(e), new Metadata());
        } finally {
            ServedRequest.waitFor(null);
        }
    }

    @Override
    public String describe() {
        return address;
    }

    private record Reply(Status status, byte[] message) {}

    private Reply exchange(ByteBuffer message) throws IOException {
        WirePool.Lent connection = pool.lend(address, WireKind.CALLS);
        WireDeadline deadline = connection.connection().within(timeout);
        try (deadline) {
            return exchangeInTime(connection, message);
        } catch (IOException e) {
            connection.discard();
            if (deadline.hasPassed()) {
                throw deadline.exception();
            }
            throw e;
        }
    }

    private Reply exchangeInTime(WirePool.Lent connection, ByteBuffer message) throws IOException {
        lent = connection;
        if (cancelled) {
            throw new IOException("cancelled");
        }
        long operation = CurrentOperation.id();
        if (operation == CurrentOperation.NONE) {
            connection.connection().send(CallMessages.requestHeader(method), message);
        } else {
            connection
                    .connection()
                    .send(CallMessages.requestHeader(method), CallMessages.operationField(operation), message);
        }
        byte[] header = connection.connection().receive();
        if (header == null) {
            throw new EOFException("the peer closed the connection");
        }
        Reply reply =
                new Reply(CallMessages.statusOf(header), connection.connection().receivePayload());
        lent = null;
        if (cancelled) {
            connection.discard();
        } else {
            pool.giveBack(connection);
        }
        return reply;
    }

    private Status statusOf(IOException failure) {
        if (cancelled || failure instanceof ClosedByInterruptException) {
            return Status.CANCELLED.withDescription("cancelled").withCause(failure);
        }
        if (failure instanceof SystemMismatchException) {
            return Status.FAILED_PRECONDITION.withDescription(failure.getMessage());
        }
        Status status = failure instanceof SocketTimeoutException ? Status.DEADLINE_EXCEEDED : Status.UNAVAILABLE;
        return status.withDescription(address + ": " + failure.getMessage()).withCause(failure);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        cancelled = true;
        WirePool.Lent current = lent;
        if (current != null) {
            current.discard();
        }
    }
}
