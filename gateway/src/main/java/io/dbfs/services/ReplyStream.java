package io.dbfs.services;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams a reply with back-pressure. No thread waits for a client that stops reading, so such a client only costs the
 * memory of one message.
 *
 * <p>At most one thread sends at a time, and only that thread closes the source. The lock only guards the state.
 */
final class ReplyStream<A extends MessageLite> implements SlowClients.Served {
    /** After this many messages other calls get the thread, so that long replies cannot occupy all threads. */
    private static final int TURN_MESSAGES = 8;

    private final Supplier<Source<A>> sources;
    private final ServerCallStreamObserver<A> client;
    private final Executor threads;
    /** Used by the sending thread. */
    private @Nullable Source<A> source;

    private Runnable atEnd = () -> {};
    private boolean admitted;
    private boolean sending;
    /** Nothing more is sent: the call has failed or its client is gone. */
    private boolean stopped;

    private @Nullable FsException refusal;
    private boolean ended;
    private final AtomicLong movedBytes = new AtomicLong();

    /** Makes the messages of one reply, one after the other. */
    interface Source<A extends MessageLite> extends AutoCloseable {
        /** The next message; empty at the end. May block. */
        Optional<A> next();

        @Override
        void close();
    }

    /**
     * @param sources opens the source, which is closed at the end of the call; may block and fail
     * @param threads run the source
     */
    ReplyStream(Supplier<Source<A>> sources, ServerCallStreamObserver<A> client, Executor threads) {
        this.sources = sources;
        this.client = client;
        this.threads = threads;
    }

    /** Called by the method of the call, before it returns. Sends after {@link #admit}. */
    void prepare() {
        client.setOnReadyHandler(this::more);
        client.setOnCancelHandler(() -> stop(null));
    }

    /** Sends a message that comes before those of the source, unless they have begun or the client does not read. */
    synchronized void announce(A message) {
        if (!admitted && !stopped && client.isReady()) {
            client.onNext(message);
        }
    }

    /** Begins to send; does not block. */
    void admit() {
        synchronized (this) {
            admitted = true;
        }
        more();
    }

    /** Runs a task at the end of the call, or now if it has ended. */
    void atEnd(Runnable task) {
        synchronized (this) {
            if (!ended) {
                atEnd = task;
                return;
            }
        }
        task.run();
    }

    /** Whether the call has ended, or is about to. */
    synchronized boolean hasEnded() {
        return ended;
    }

    @Override
    public long movedBytes() {
        return movedBytes.get();
    }

    /** Ends the call with this failure when the current message is sent. */
    @Override
    public void fail(FsException reason) {
        stop(reason);
    }

    private void stop(@Nullable FsException reason) {
        synchronized (this) {
            if (stopped) {
                return;
            }
            stopped = true;
            refusal = reason;
            if (sending) {
                return;
            }
            sending = true;
        }
        threads.execute(this::send);
    }

    /** Called whenever the client is ready for more messages. */
    private void more() {
        synchronized (this) {
            if (!admitted || sending || stopped) {
                return;
            }
            sending = true;
        }
        threads.execute(this::send);
    }

    private void send() {
        try {
            for (int sent = 0; shouldSend(); sent++) {
                if (sent == TURN_MESSAGES) {
                    continueLater();
                    return;
                }
                Optional<A> message = source().next();
                if (message.isEmpty()) {
                    end();
                    client.onCompleted();
                    return;
                }
                movedBytes.addAndGet(message.get().getSerializedSize());
                client.onNext(message.get());
            }
        } catch (RuntimeException e) {
            end();
            client.onError(Failures.of(e));
        } catch (Error e) {
            end();
            throw e;
        }
    }

    private void continueLater() {
        try {
            threads.execute(this::send);
        } catch (RejectedExecutionException e) {
            throw new FsException(Errno.ENOTCONN, "the gateway is stopping");
        }
    }

    /** Returns whether to send now. Otherwise the call has ended, or {@link #more} resumes it later. */
    private boolean shouldSend() {
        FsException reason;
        synchronized (this) {
            if (!stopped) {
                sending = client.isReady();
                return sending;
            }
            reason = refusal;
        }
        if (reason != null) {
            throw reason;
        }
        end();
        return false;
    }

    private Source<A> source() {
        if (source == null) {
            source = sources.get();
        }
        return source;
    }

    /** Called by the sending thread. No other thread sends afterwards. */
    private void end() {
        Runnable last;
        synchronized (this) {
            if (ended) {
                return;
            }
            stopped = true;
            ended = true;
            last = atEnd;
        }
        try {
            if (source != null) {
                source.close();
            }
        } finally {
            last.run();
        }
    }
}
