package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Message;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to a peer: requests are sent in the order of {@link #send}, many at a time; replies arrive in any order. A
 * dedicated thread connects, and then receives. When the connection fails, all pending requests fail, and the link has ended.
 * Thread-safe.
 *
 * <p>The sending thread writes the request itself. It holds a replicator's lock and must not block, so it only writes while all
 * unanswered requests fit into the socket buffers; beyond that, and until the connection is open, requests are queued for another
 * thread.
 */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** JRaft creates its clients itself, so a clock cannot be injected. */
    private static final LongSupplier CLOCK = System::nanoTime;

    /** The smallest initial socket buffers hold about 40 KiB. */
    private static final int UNANSWERED_BYTES_MAX = 32 << 10;
    /** Buffer overhead of a frame. */
    private static final int FRAME_BYTES = 1 << 10;
    /** JRaft has at most some hundred entry requests in flight; heartbeats are added while a peer does not reply. */
    private static final int PENDING_MAX = 2048;
    /** If a request times out and the peer has sent nothing for this long, the connection is closed. */
    private static final Duration UNRESPONSIVE_MAX = Duration.ofSeconds(5);

    /** Opens the connection; blocks for a bounded time. */
    interface Connector {
        WireConnection connect() throws IOException;
    }

    private record Pending(PeerReply reply, int bytes, WireDeadline deadline) {}

    private final String name;
    private final Connector connector;
    private final Executor writers;
    private final Runnable connected;

    @GuardedBy("this")
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Deque<PeerFrame> queued = new ArrayDeque<>();

    /** Whether a thread is writing, or will when the connection opens; other threads queue their requests. */
    @GuardedBy("this")
    private boolean writing = true;

    @GuardedBy("this")
    private int unansweredBytes;

    @GuardedBy("this")
    private long lastId;

    @GuardedBy("this")
    private @Nullable IOException end;

    /** The time since which the peer has not answered pending requests, or 0 after a reply. */
    @GuardedBy("this")
    private long unansweredSinceNanos;

    private volatile @Nullable WireConnection connection;

    /**
     * Creates a link without starting it.
     *
     * @param name the peer's address and the lane, for threads and messages
     * @param writers run writes that would block
     * @param connected called on the link's thread when the connection is open
     */
    PeerLink(String name, Connector connector, Executor writers, Runnable connected) {
        this.name = name;
        this.connector = connector;
        this.writers = writers;
        this.connected = connected;
    }

    void start() {
        DaemonThreads.start("raft-" + name, this::run);
    }

    /** Whether the link can no longer send. */
    synchronized boolean hasEnded() {
        return end != null;
    }

    /** Whether the link is idle and was opened before this process knew its system id, so that the peer cannot check it. */
    synchronized boolean isOutdated() {
        WireConnection opened = connection;
        return opened != null && pending.isEmpty() && !opened.claimsCurrentSystem();
    }

    /** Sends a request; {@code reply} receives the reply or the failure. Does not block. */
    void send(Message request, PeerReply reply, Duration timeout) {
        byte[] body = PeerFrame.encode(request);
        PeerFrame frame = null;
        boolean handsOver = false;
        IOException refusal;
        synchronized (this) {
            refusal = refusal();
            if (refusal == null) {
                PeerFrame next = new PeerFrame(++lastId, reply.call().code(), body);
                boolean fits = unansweredBytes + bytes(next) <= UNANSWERED_BYTES_MAX;
                await(next, reply, timeout);
                if (writing || !fits) {
                    queued.add(next);
                } else {
                    frame = next;
                }
                handsOver = !writing && !fits;
                writing = true;
            }
        }
        if (refusal != null) {
            reply.fail(failure(refusal));
            return;
        }
        if (frame != null) {
            // Requests that were queued during this write are left to another thread.
            handsOver = write(frame) && !endWriting();
        }
        if (handsOver) {
            handOver();
        }
    }

    /** Closes the link. */
    void close() {
        end(new IOException("the replica has stopped"));
    }

    @GuardedBy("this")
    private @Nullable IOException refusal() {
        return end == null && pending.size() >= PENDING_MAX
                ? new IOException(PENDING_MAX + " requests are awaiting a reply")
                : end;
    }

    @GuardedBy("this")
    private void await(PeerFrame frame, PeerReply reply, Duration timeout) {
        WireDeadline deadline = WireDeadline.start(timeout, () -> late(frame.id()));
        pending.put(frame.id(), new Pending(reply, bytes(frame), deadline));
        unansweredBytes += bytes(frame);
        if (unansweredSinceNanos == 0) {
            unansweredSinceNanos = CLOCK.getAsLong();
        }
    }

    private static int bytes(PeerFrame frame) {
        return FRAME_BYTES + frame.body().length;
    }

    private void run() {
        try {
            WireConnection opened = connector.connect();
            connection = opened;
            if (hasEnded()) {
                opened.close();
                return;
            }
            connected.run();
            writeQueued();
            receiveAll(opened);
            end(new EOFException("the peer closed the connection"));
        } catch (IOException e) {
            end(e);
        } catch (RuntimeException e) {
            LOG.warn("{} closed by an internal error", name, e);
            end(new IOException(e));
        }
    }

    private void receiveAll(WireConnection opened) throws IOException {
        for (PeerFrame frame = PeerFrame.receive(opened); frame != null; frame = PeerFrame.receive(opened)) {
            Pending answered = received(frame.id());
            if (answered == null) {
                continue;
            }
            answered.deadline().close();
            Message message;
            try {
                message = frame.replyTo(answered.reply().call());
            } catch (IOException e) {
                answered.reply().fail(failure(e));
                throw e;
            }
            answered.reply().complete(message);
        }
    }

    private synchronized @Nullable Pending received(long id) {
        unansweredSinceNanos = 0;
        return take(id);
    }

    @GuardedBy("this")
    private @Nullable Pending take(long id) {
        Pending taken = pending.remove(id);
        if (taken != null) {
            unansweredBytes -= taken.bytes();
        }
        return taken;
    }

    /** Fails a request that has timed out, and closes the connection if the peer does not respond at all. */
    private void late(long id) {
        Pending overdue;
        boolean silent;
        synchronized (this) {
            overdue = take(id);
            silent =
                    unansweredSinceNanos != 0 && CLOCK.getAsLong() - unansweredSinceNanos >= UNRESPONSIVE_MAX.toNanos();
        }
        if (overdue != null) {
            overdue.reply().fail(new InvokeTimeoutException(name + ": no reply in time"));
            if (silent) {
                closeConnection();
            }
        }
    }

    private void handOver() {
        try {
            writers.execute(this::writeQueued);
        } catch (RejectedExecutionException e) {
            LOG.debug("{}: stopped", name);
            closeConnection();
        }
    }

    private void writeQueued() {
        for (PeerFrame next = nextQueued(); next != null; next = nextQueued()) {
            if (!write(next)) {
                return;
            }
        }
    }

    private synchronized @Nullable PeerFrame nextQueued() {
        PeerFrame next = queued.poll();
        writing = next != null;
        return next;
    }

    /** Whether the queue is empty; otherwise this thread continues to write. */
    private synchronized boolean endWriting() {
        writing = !queued.isEmpty();
        return !writing;
    }

    /** Whether the frame was sent. If not, the receiving thread notices the closed connection, and nothing more is written. */
    private boolean write(PeerFrame frame) {
        WireConnection opened = connection;
        try {
            if (opened != null) {
                frame.send(opened);
                return true;
            }
        } catch (IOException e) {
            LOG.debug("{}: {}", name, e.toString());
            closeConnection();
        }
        return false;
    }

    private void closeConnection() {
        WireConnection opened = connection;
        if (opened != null) {
            opened.close();
        }
    }

    private void end(IOException reason) {
        List<Pending> unanswered;
        synchronized (this) {
            if (end == null) {
                end = reason;
            }
            unanswered = new ArrayList<>(pending.values());
            pending.clear();
            queued.clear();
        }
        closeConnection();
        for (Pending each : unanswered) {
            each.deadline().close();
            each.reply().fail(failure(reason));
        }
    }

    private RemotingException failure(IOException reason) {
        return new RemotingException(name + ": " + reason.getMessage(), reason);
    }
}
