package io.dbfs.client.connection;

import io.dbfs.client.codec.InvalidationStream;
import io.dbfs.client.coherence.ChangeListener;
import io.dbfs.client.coherence.ChangeReader;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.FsException;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the invalidation stream from one group's leader open, and reconnects until it is closed. Thread-safe. */
final class InvalidationSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidationSubscription.class);
    /**
     * Another leader is looked for after this many ping intervals without a reply. They are counted instead of timed, because a pause of
     * this process says nothing about the leader, and a new stream invalidates the whole cache.
     */
    private static final long MISSED_BEATS_MAX = 2 * CacheLeaseTimes.LEASE.dividedBy(CacheLeaseTimes.PING);
    /** Limit of one search for the leader. */
    private static final Duration LOCATE_TIMEOUT = Duration.ofSeconds(1);

    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupCalls group;
    private final LongSupplier session;
    private final InvalidationTable table;
    private final ChangeListener listener;
    private final Executor connectors;
    private final LongSupplier nanoTime;
    /** Completes with the first reply, or when there will be none soon. */
    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    private final AtomicBoolean connecting = new AtomicBoolean();
    private volatile @Nullable LeaderStream connected;
    private volatile boolean closed;
    private volatile @Nullable ScheduledFuture<?> beats;

    /** {@code connectors} runs the search for the leader, which blocks for a second at most. */
    InvalidationSubscription(
            GroupCalls group,
            LongSupplier session,
            InvalidationTable table,
            ChangeListener listener,
            Executor connectors,
            LongSupplier nanoTime) {
        this.group = group;
        this.session = session;
        this.table = table;
        this.listener = listener;
        this.connectors = connectors;
        this.nanoTime = nanoTime;
    }

    /** Starts the stream; its tasks on {@code timer} do not block. Returns this. */
    InvalidationSubscription start(ScheduledExecutorService timer) {
        beats = timer.scheduleWithFixedDelay(this::beat, 0, CacheLeaseTimes.PING.toNanos(), TimeUnit.NANOSECONDS);
        return this;
    }

    /**
     * Waits for the first reply, because results requested before it cannot be cached. Stops waiting if the first
     * attempt fails, or after a second.
     */
    void awaitBegin() {
        if (begun.isDone()) {
            return;
        }
        try {
            begun.get(BEGIN_NANOS, TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            begun.complete(null);
        } catch (ExecutionException e) {
            throw new IllegalStateException("completes with nothing else", e);
        } catch (InterruptedException e) {
            // The next request detects the interrupt.
            Thread.currentThread().interrupt();
        }
    }

    private void beat() {
        try {
            LeaderStream current = connected;
            if (current != null) {
                current.beat();
            } else if (!closed && connecting.compareAndSet(false, true)) {
                connectors.execute(this::connect);
            }
        } catch (RuntimeException e) {
            // An exception would cancel the periodic task.
            LOG.warn("invalidation stream of {} failed: {}", group, e.toString());
        }
    }

    private void connect() {
        try {
            String leader = group.leader(group.deadlineNanos(LOCATE_TIMEOUT));
            if (!leader.isEmpty() && !closed) {
                LeaderStream opened = new LeaderStream(leader);
                connected = opened;
                opened.open();
            } else {
                begun.complete(null);
            }
        } catch (FsException e) {
            LOG.debug("watching {}: {}", group, e.getMessage());
            begun.complete(null);
        } finally {
            connecting.set(false);
        }
    }

    @Override
    public void close() {
        closed = true;
        ScheduledFuture<?> beating = beats;
        if (beating != null) {
            beating.cancel(false);
        }
        LeaderStream current = connected;
        if (current != null) {
            current.cancel("the mount is closing");
        }
    }

    /** One stream from one process. */
    private final class LeaderStream implements InvalidationStream.Listener {
        private final String leader;
        private final long id = session.getAsLong();
        private final ChangeReader reader = new ChangeReader(id, table, listener, nanoTime);
        private final InvalidationStream stream = new InvalidationStream(this);
        private final AtomicInteger missedBeats = new AtomicInteger();

        LeaderStream(String leader) {
            this.leader = leader;
        }

        void open() {
            stream.open(group.channel(leader));
            ping();
        }

        void beat() {
            if (id != session.getAsLong()) {
                // The server skips the session that makes a change, so the stream must use the current one.
                cancel("the session was replaced");
                lost("the session was replaced", leader);
            } else if (missedBeats.incrementAndGet() > MISSED_BEATS_MAX) {
                cancel("no reply from " + leader);
                lost("no reply", "");
            } else {
                ping();
            }
        }

        private synchronized void ping() {
            if (stream.isOpen() && connected == this) {
                stream.ping(id, reader.ping(), reader.acknowledged(), listener.unusedDirectories());
            }
        }

        void cancel(String why) {
            stream.cancel(why);
        }

        @Override
        public void received(Invalidations invalidations) {
            missedBeats.set(0);
            reader.apply(invalidations, this::ping);
            begun.complete(null);
        }

        @Override
        public void notLeading(String hint) {
            lost("not the leader", hint);
        }

        @Override
        public void ended(String why) {
            lost(why, "");
        }

        private void lost(String why, String hint) {
            if (!reader.end()) {
                return;
            }
            connected = null;
            begun.complete(null);
            if (!closed) {
                LOG.debug("invalidation stream of {} from {} ended: {}", group, leader, why);
                if (!hint.equals(leader)) {
                    group.follow(leader, hint);
                }
            }
        }
    }
}
