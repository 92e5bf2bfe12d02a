package io.dbfs.rpc;

import io.dbfs.rpc.wire.PortMemory;
import io.dbfs.rpc.wire.TransferRate;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundBuffer;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client connection of an API port, below gRPC. It is closed if the client sends nothing within a frame or before the first
 * one, or does not read its replies. Used by its event loop, except for the calls and the {@link PortMemory} queries.
 */
final class ApiConnection extends ChannelDuplexHandler implements PortMemory.Peer {
    private static final Logger LOG = LoggerFactory.getLogger(ApiConnection.class);

    private final ApiConnections connections;
    private final ClientFrames frames = new ClientFrames();
    private final Set<ApiCall> calls = ConcurrentHashMap.newKeySet();
    private volatile long readNanos;
    private volatile @Nullable ChannelHandlerContext context;
    private volatile boolean isDisconnected;
    private boolean checkScheduled;
    /** The unsent data at the last check, and how much of it had been sent. */
    private @Nullable Object unread;

    private long unreadProgress;

    ApiConnection(ApiConnections connections) {
        this.connections = connections;
        this.readNanos = connections.nanoTime();
    }

    boolean isDisconnected() {
        return isDisconnected;
    }

    void begin(ApiCall call) {
        calls.add(call);
    }

    void end(ApiCall call) {
        calls.remove(call);
    }

    long idleNanos(long nowNanos) {
        return nowNanos - readNanos;
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        context = active;
        connections.add(active.channel().remoteAddress(), this);
        scheduleCheck(active);
        active.fireChannelActive();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ended) {
        connections.remove(ended.channel().remoteAddress(), this);
        ended.fireChannelInactive();
    }

    @Override
    public void channelRead(ChannelHandlerContext current, Object message) {
        readNanos = connections.nanoTime();
        if (message instanceof ByteBuf bytes) {
            frames.received(bytes);
        }
        current.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext current) {
        if (frames.isIncomplete()) {
            scheduleCheck(current);
        }
        current.fireChannelReadComplete();
    }

    @Override
    public void flush(ChannelHandlerContext current) {
        current.flush();
        if (current(current) != null) {
            scheduleCheck(current);
        }
    }

    /** Checks periodically while the client has to send or read something. */
    private void scheduleCheck(ChannelHandlerContext current) {
        if (!checkScheduled) {
            checkScheduled = true;
            Future<?> _ = current.executor()
                    .schedule(
                            () -> check(current),
                            connections.limits().stallTimeout().toMillis(),
                            TimeUnit.MILLISECONDS);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A buffer with the same contents is another message.
    private void check(ChannelHandlerContext current) {
        checkScheduled = false;
        if (!current.channel().isActive()) {
            return;
        }
        Object sending = current(current);
        long progress = sending == null
                ? 0
                : current.channel().unsafe().outboundBuffer().currentProgress();
        boolean takesNothing = sending != null && sending == unread && progress == unreadProgress;
        unread = sending;
        unreadProgress = progress;
        boolean isInputStalled = frames.isIncomplete()
                && idleNanos(connections.nanoTime())
                        >= connections.limits().stallTimeout().toNanos();
        if (takesNothing || isInputStalled) {
            disconnect(isInputStalled ? "the peer stopped sending in the middle of a frame" : "reads nothing");
        } else if (sending != null || frames.isIncomplete()) {
            scheduleCheck(current);
        }
    }

    /** The data that the socket has not taken; null if there is none. */
    private static @Nullable Object current(ChannelHandlerContext current) {
        ChannelOutboundBuffer buffer = current.channel().unsafe().outboundBuffer();
        return buffer == null ? null : buffer.current();
    }

    @Override
    public double perNano(long nowNanos) {
        double slowest = TransferRate.IDLE;
        if (isDisconnected) {
            return slowest;
        }
        for (ApiCall call : calls) {
            slowest = Math.min(slowest, call.perNano(nowNanos));
        }
        return slowest;
    }

    @Override
    public long bytes() {
        return isDisconnected ? 0 : calls.stream().mapToLong(ApiCall::bytes).sum();
    }

    /**
     * Refuses this client's requests. If all of them are being executed, their memory will soon be free, so other clients'
     * requests are refused instead. The connection is closed only if unread replies hold most of its memory.
     */
    @Override
    public void shed(String reason) {
        if (2 * calls.stream().mapToLong(ApiCall::replyBytes).sum() > bytes()) {
            disconnect(reason);
            return;
        }
        boolean hasRefused = true;
        while (hasRefused && connections.memory().bytes() > connections.limits().memoryBytesMax()) {
            hasRefused = refuseRequest() || connections.refuseAnyRequest();
        }
    }

    /** Refuses the largest request that is still arriving. Returns false if there is none. */
    boolean refuseRequest() {
        ChannelHandlerContext current = context;
        return current != null
                && calls.stream()
                        .filter(ApiCall::isRefusable)
                        .max(Comparator.comparingLong(ApiCall::bytes))
                        .map(call -> call.refuse(current.executor()))
                        .orElse(false);
    }

    /** Returns the memory of the largest request that can be refused. */
    long refusableBytes() {
        return calls.stream()
                .filter(ApiCall::isRefusable)
                .mapToLong(ApiCall::bytes)
                .max()
                .orElse(0);
    }

    @Override
    public void disconnect(String reason) {
        ChannelHandlerContext current = context;
        if (current != null) {
            // The event loop closes it soon. Until then no other client must be closed for its memory.
            isDisconnected = true;
            calls.forEach(ApiCall::giveBack);
            LOG.debug("client {} is disconnected: {}", current.channel().remoteAddress(), reason);
            var _ = current.channel().close();
        }
    }
}
