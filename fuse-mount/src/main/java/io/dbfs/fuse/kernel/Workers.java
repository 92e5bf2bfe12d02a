package io.dbfs.fuse.kernel;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that read and serve requests. If all are busy, another one is started, so that requests waiting for a
 * slow server do not block others. Surplus threads exit.
 */
final class Workers {
    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    /** How long an idle thread keeps its memory. */
    private static final Duration MEMORY_KEPT = Duration.ofSeconds(1);
    /**
     * How long an idle thread keeps its memory if the mount has a keeper. All pages of a {@link RequestSlot} must be
     * touched again afterwards, which takes milliseconds.
     */
    private static final Duration SLOT_KEPT = Duration.ofSeconds(15);

    /** How long an idle thread lives after it has released its memory. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** A request is assumed to cause the crashes if this many successors have died while serving it. */
    private static final int ATTEMPTS_MAX = 10;

    private final Device device;
    private final TakenRequests taken;
    private final Dispatcher dispatcher;
    private final NodeIds nodes;
    private final KeptStore store;
    private final int maxThreads;
    private final ServingGate serving = new ServingGate();
    private final ReaderGate turns = new ReaderGate();
    private final AtomicInteger threads = new AtomicInteger();
    private final AtomicInteger started = new AtomicInteger();
    private final CountDownLatch disconnected = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    Workers(Device device, TakenRequests taken, Dispatcher dispatcher, NodeIds nodes, KeptStore store, int maxThreads) {
        this.device = device;
        this.taken = taken;
        this.dispatcher = dispatcher;
        this.nodes = nodes;
        this.store = store;
        this.maxThreads = maxThreads;
    }

    /** Starts another thread unless the maximum is reached. */
    void start() {
        int before = threads.get();
        if (before >= maxThreads || !threads.compareAndSet(before, before + 1)) {
            return;
        }
        try {
            DaemonThreads.start("fuse-" + started.incrementAndGet(), this::serve);
        } catch (OutOfMemoryError noThread) {
            // The request that triggered this is served anyway.
            threads.decrementAndGet();
            LOG.warn("serve: cannot start more than {} threads", before, noThread);
        }
    }

    /** Serves the requests of an earlier daemon, and starts to read new ones. Each gets a thread, because one may wait for another. */
    void resume(List<InheritedRequest> inherited) {
        for (InheritedRequest request : inherited) {
            RequestMemory memory = new RequestMemory(request.slot());
            dispatcher.register(
                    new Request(memory.request(), nodes), request.slot().length());
            device.repeatInterrupt(request.slot().unique());
            DaemonThreads.start("fuse-" + started.incrementAndGet(), () -> repeat(request, memory));
        }
        start();
    }

    private void repeat(InheritedRequest inherited, RequestMemory memory) {
        try (memory) {
            Request request = new Request(memory.request(), nodes);
            Reply reply = new Reply(memory, device);
            // A lock may be awaited through any number of daemons.
            if (request.isForLock(inherited.slot().length()) || inherited.slot().countAttempt() < ATTEMPTS_MAX) {
                dispatch(inherited.intent(), memory, request, inherited.slot().length(), reply);
            } else {
                LOG.error(
                        "request {} fails with EIO, because {} daemons have died while serving it",
                        inherited.slot().unique(),
                        ATTEMPTS_MAX + 1);
                dispatcher.refuse(request, reply);
                inherited.intent().end();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Leaves all further requests to a successor, and waits for those that are being served. Returns false on timeout. */
    boolean pause(Duration timeout) throws InterruptedException {
        return serving.close(timeout);
    }

    /** Waits until the kernel has closed the connection; false on timeout. */
    boolean awaitDisconnected(Duration timeout) throws InterruptedException {
        return disconnected.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits until all threads have exited as well. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean takeTurn(RequestMemory memory) throws InterruptedException {
        if (turns.take(store.isKept() ? SLOT_KEPT : MEMORY_KEPT)) {
            return true;
        }
        memory.clear();
        return turns.take(IDLE_TIMEOUT);
    }

    private void serve() {
        try (RequestMemory memory =
                        store.isKept() ? new RequestMemory(RequestSlot.create(store)) : new RequestMemory();
                TakenRequests.Reader reader = taken.enter()) {
            Request request = new Request(memory.request(), nodes);
            Reply reply = new Reply(memory, device);
            while (takeTurn(memory)) {
                memory.prepare();
                reader.beginRead();
                int length = device.receive(memory.requestAddress(), memory.requestCapacity());
                if (length == Device.UNMOUNTED) {
                    reader.registered();
                    disconnected.countDown();
                    turns.end();
                } else {
                    dispatcher.register(request, length);
                    reader.registered();
                    if (!turns.leave()) {
                        start();
                    }
                    if (store.isKept()) {
                        dispatch(store.begin(request.peekUnique()), memory, request, length, reply);
                    } else {
                        dispatcher.dispatch(Intent.NONE, request, length, reply);
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error fault) {
            LOG.error("serve: a thread of the mount failed", fault);
        } finally {
            if (threads.decrementAndGet() == 0) {
                ended.countDown();
            }
        }
    }

    /** Serves a request, and keeps it and the records of its effects until the kernel has the reply. */
    private void dispatch(Intent intent, RequestMemory memory, Request request, int length, Reply reply)
            throws InterruptedException {
        serving.enter();
        try {
            dispatcher.dispatch(intent, request, length, reply);
            PendingRequest deferred = reply.deferred();
            if (deferred == null) {
                intent.end();
            } else {
                intent.atEnd(RequestSlot.copyOf(store, memory.request(), length)::close);
                deferred.afterAnswer(intent::end);
            }
            memory.vacate();
        } finally {
            serving.leave();
        }
    }

    /** Counts the requests that are being served, and admits no more once the daemon hands its mount over. Thread-safe. */
    private static final class ServingGate {
        private final AtomicInteger serving = new AtomicInteger();
        private final CountDownLatch idle = new CountDownLatch(1);
        private volatile boolean closed;

        /** Begins to serve a request; {@link #leave} must follow. Never returns after {@link #close}: the request stays in its slot. */
        void enter() throws InterruptedException {
            serving.incrementAndGet();
            if (closed) {
                leave();
                new CountDownLatch(1).await();
            }
        }

        void leave() {
            if (serving.decrementAndGet() == 0 && closed) {
                idle.countDown();
            }
        }

        /** Admits no more requests, and waits for those that are being served. Returns false on timeout. */
        boolean close(Duration timeout) throws InterruptedException {
            closed = true;
            return serving.get() == 0 || idle.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
    }
}
