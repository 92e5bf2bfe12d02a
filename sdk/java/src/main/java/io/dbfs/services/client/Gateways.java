package io.dbfs.services.client;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.StatRequest;
import io.dbfs.rpc.ClientNegotiator;
import io.dbfs.rpc.Overload;
import io.dbfs.rpc.ReconnectingChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Manages the connections to gateways. A call goes to the gateway that responded last, and fails over to the others.
 * Thread-safe.
 */
final class Gateways implements AutoCloseable {
    static final long PAUSE_MILLIS = 200;
    private static final long KEEPALIVE_SECONDS = 10;
    private static final int MESSAGE_BYTES_MAX = 8 << 20;

    private final LongSupplier nanoTime = System::nanoTime;
    private final List<String> addresses;
    private final Duration timeout;
    private final Map<String, ReconnectingChannel> channels = new LinkedHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final int messageBytes;
    private final ClientAccess access;
    private int current;

    /**
     * @param timeout how long to look for a gateway that answers
     * @param messageBytes file data in one message of an upload
     */
    Gateways(List<String> addresses, ClientAccess access, Duration timeout, int messageBytes) {
        this.access = access;
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("gateways: none (expected: at least one host:port)");
        }
        this.addresses = List.copyOf(addresses);
        this.timeout = timeout;
        this.messageBytes = messageBytes;
    }

    int messageBytes() {
        return messageBytes;
    }

    /** Calls gateways until one answers, or refuses for another reason than being unavailable. The call must be repeatable. */
    <R> R call(Function<FilesGrpc.FilesBlockingStub, R> call) {
        return attempt(stub -> call.apply(withDeadline(stub)));
    }

    /** Makes a call that must not be executed twice. It is repeated only if an overloaded gateway has refused it. */
    <R> R callOnce(Function<FilesGrpc.FilesBlockingStub, R> call) {
        return attemptOnce(stub -> call.apply(withDeadline(stub)));
    }

    /** As {@link #callOnce}, without a deadline for the call. */
    <R> R attemptOnce(Function<FilesGrpc.FilesBlockingStub, R> call) {
        return attempt(call, failure -> Overload.retryMillis(failure).isPresent());
    }

    /** Calls this gateway. */
    <R> R callAt(String gateway, Function<FilesGrpc.FilesBlockingStub, R> call) {
        return call.apply(withDeadline(FilesGrpc.newBlockingStub(channel(gateway))));
    }

    /** Returns a stub for a download from this gateway. */
    FilesGrpc.FilesBlockingStub stream(String gateway) {
        return FilesGrpc.newBlockingStub(channel(gateway));
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** How long to look for a gateway that answers. */
    Duration timeout() {
        return timeout;
    }

    /** Selects a responsive gateway for a call that must not be repeated. */
    void findAnswering() {
        FileInfo _ = call(stub -> stub.stat(
                StatRequest.newBuilder().setPath(ByteString.copyFromUtf8("/")).build()));
    }

    private FilesGrpc.FilesBlockingStub withDeadline(FilesGrpc.FilesBlockingStub stub) {
        return stub.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** As {@link #call}, without a deadline for the call: its messages may take long. */
    <R> R attempt(Function<FilesGrpc.FilesBlockingStub, R> call) {
        return attempt(call, Attempts::isLost);
    }

    private <R> R attempt(Function<FilesGrpc.FilesBlockingStub, R> call, Predicate<StatusRuntimeException> repeatable) {
        long end = nanoTime.getAsLong() + timeout.toNanos();
        while (true) {
            String address = address();
            try {
                return call.apply(FilesGrpc.newBlockingStub(channel(address)));
            } catch (StatusRuntimeException e) {
                if (!repeatable.test(e) || nanoTime.getAsLong() - end > 0) {
                    throw e;
                }
                failOverFrom(address, Overload.retryMillis(e).orElse(PAUSE_MILLIS));
            }
        }
    }

    /** A stub for a streaming upload to this gateway. */
    FilesGrpc.FilesStub stub(String gateway) {
        return FilesGrpc.newStub(channel(gateway));
    }

    synchronized String address() {
        return addresses.get(current);
    }

    /** Selects another gateway for the next call, and pauses after the last gateway in the list. */
    void failOverFrom(String failed, long pauseMillis) {
        boolean all;
        synchronized (this) {
            if (!addresses.get(current).equals(failed)) {
                return;
            }
            current = (current + 1) % addresses.size();
            all = current == 0;
        }
        if (all) {
            pause(pauseMillis);
        }
    }

    void pause(long millis) {
        try {
            if (closed.await(millis, TimeUnit.MILLISECONDS)) {
                throw closedFailure();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
        }
    }

    private static StatusRuntimeException closedFailure() {
        return Status.CANCELLED.withDescription("the client was closed").asRuntimeException();
    }

    private synchronized io.grpc.Channel channel(String address) {
        if (closed.getCount() == 0) {
            throw closedFailure();
        }
        ReconnectingChannel channel = channels.computeIfAbsent(
                address,
                target -> new ReconnectingChannel(
                        ClientNegotiator.protect(NettyChannelBuilder.forTarget(target), access.security())
                                // A gateway whose host is gone does not close its connections.
                                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                                .keepAliveTimeout(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                                .build(),
                        nanoTime));
        return io.grpc.ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(access.headers()));
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        channels.values().forEach(channel -> channel.managed().shutdownNow());
        channels.clear();
    }
}
