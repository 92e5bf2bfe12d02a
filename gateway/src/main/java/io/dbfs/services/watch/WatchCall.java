package io.dbfs.services.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.files.FileChange;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.dbfs.proto.Change;
import io.dbfs.proto.FollowReply;
import io.dbfs.rpc.leader.GroupLogs;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Streams the changes below a directory to one client, with back-pressure. It buffers a few replies of each log and
 * holds no thread while idle.
 */
public final class WatchCall {
    /** A reply ends at this size, and no change is larger. Clients accept 4 MiB by default. */
    private static final int REPLY_BYTES = 1 << 20;

    /** The heap of a received change beyond its serialized size, with the place of its file. */
    private static final int CHANGE_BYTES = 400;

    private final HeapBudget.Account account;
    private final ServerCallStreamObserver<WatchReply> client;
    private final Executor threads;
    private final Function<RuntimeException, RuntimeException> failures;
    private final int uid;
    private final WatchedTree tree;
    private final FileChanges changes;
    private final WatchedLogs logs;
    /** Used by the working thread. */
    private final Deque<Received> pending = new ArrayDeque<>();

    private @Nullable Batch batch;
    private boolean hasNamespacePosition;
    private boolean wasCurrent;

    /** The watched path no longer leads to the directory. The call ends after the changes up to then. */
    private boolean isDisplaced;

    private volatile boolean isCheckDue;

    @GuardedBy("this")
    private final Deque<Received> arrived = new ArrayDeque<>();

    /** The memory of the replies that have arrived and are not delivered yet. */
    @GuardedBy("this")
    private final Set<Reservation> reserved = new HashSet<>();

    /** Something has happened since the working thread looked. */
    @GuardedBy("this")
    private boolean signalled;

    @GuardedBy("this")
    private boolean working;

    /** The failure that ends the call. Like all messages, it is sent by the working thread. */
    @GuardedBy("this")
    private @Nullable RuntimeException failure;

    @GuardedBy("this")
    private boolean ended;

    private record Received(int group, FollowReply reply, Reservation memory) {}

    /** A reply of a log that is being delivered. */
    private static final class Batch {
        final Received received;
        /** The number of leading changes that the client's cursor already covers. */
        final int skipped;
        /** The number of changes whose events have all been delivered. */
        int done;
        /** The remaining events of the next change; null if it has not been translated yet. */
        @Nullable
        Iterator<FileChange> events;

        Batch(Received received, int skipped) {
            this.received = received;
            this.skipped = skipped;
        }
    }

    /**
     * @param account pays for undelivered changes; if it cannot, the call ends and the client resumes it later
     * @param threads find paths, which blocks
     * @param failures maps a failure to that of the call
     */
    public WatchCall(
            ChangeLogs logs,
            WatchTarget target,
            HeapBudget.Account account,
            ServerCallStreamObserver<WatchReply> client,
            Executor threads,
            Function<RuntimeException, RuntimeException> failures) {
        this.tree = new WatchedTree(target, logs.namespace(), logs.laterChangesCapacity(), logs.caches());
        this.changes = new FileChanges(
                tree, logs.namespace(), logs.caches().earlyWrites().newShare());
        this.uid = target.user().uid();
        this.account = account;
        this.client = client;
        this.threads = threads;
        this.failures = failures;
        this.logs = new WatchedLogs(logs, this::receive, this::tick, this::fail);
    }

    /** Called by the method of the call, before it returns. Blocks. */
    public void start(WatchRequest request) {
        client.setOnReadyHandler(this::signal);
        client.setOnCancelHandler(() -> fail(new FsException(Errno.ENOTCONN, "the call was cancelled")));
        try {
            logs.start(request, uid);
        } catch (RuntimeException e) {
            end();
            throw e;
        }
    }

    private void receive(int group, FollowReply reply) {
        try {
            keep(group, reply);
            signal();
        } catch (FsException e) {
            fail(e);
        }
    }

    private synchronized void keep(int group, FollowReply reply) {
        if (!ended) {
            int bytes = reply.getSerializedSize() + CHANGE_BYTES * reply.getChangesCount();
            Reservation memory = account.reserve(new HeapBudget.Use("batch of changes", bytes, Errno.EAGAIN));
            reserved.add(memory);
            arrived.add(new Received(group, reply, memory));
        }
    }

    private synchronized void release(Received delivered) {
        reserved.remove(delivered.memory);
        delivered.memory.close();
    }

    private void tick() {
        isCheckDue = true;
        signal();
    }

    private void signal() {
        synchronized (this) {
            signalled = true;
            if (working || ended) {
                return;
            }
            working = true;
        }
        threads.execute(this::work);
    }

    private void work() {
        try {
            while (take()) {
                while (client.isReady() && sendNext()) {
                    // The next reply.
                }
                checkTarget();
            }
        } catch (RuntimeException e) {
            end();
            client.onError(failures.apply(explained(e)));
        }
    }

    /**
     * Takes the replies that have arrived. Returns false if nothing has happened, in which case {@link #signal} resumes
     * the work.
     */
    private boolean take() {
        synchronized (this) {
            if (!signalled || ended) {
                working = false;
                return false;
            }
            signalled = false;
            if (failure != null) {
                throw failure;
            }
            pending.addAll(arrived);
            arrived.clear();
        }
        return true;
    }

    /** Ends the call if the directory was already displaced at the previous check, so that its last changes come first. */
    private void checkTarget() {
        if (isCheckDue && wasCurrent && batch == null && pending.isEmpty()) {
            isCheckDue = false;
            boolean wasDisplaced = isDisplaced;
            try {
                isDisplaced = !tree.isInPlace();
            } catch (FsException e) {
                if (e.errno() != Errno.ETIMEDOUT) {
                    throw e;
                }
                // An idle watch survives an outage of the supernode. The next tick checks again.
                return;
            }
            if (wasDisplaced && isDisplaced) {
                throw WatchGap.because("the watched directory was moved or removed");
            }
        }
    }

    /** Delivers the next part of the oldest reply; false if there is none. */
    private boolean sendNext() {
        Batch next = batch != null ? batch : nextBatch().orElse(null);
        if (next == null) {
            return false;
        }
        int group = next.received.group;
        List<FileChange> events = fill(next);
        boolean isComplete = next.done == next.received.reply.getChangesCount();
        batch = isComplete ? null : next;
        if (isComplete) {
            release(next.received);
            logs.reached(group, next.received.reply);
            logs.proceed(group);
        } else {
            logs.reachedPart(group, next.received.reply, next.done);
        }
        boolean isCurrent = pending.isEmpty() && logs.areCurrent();
        if (!events.isEmpty() || (isCurrent && !wasCurrent) || logs.isCursorOld()) {
            client.onNext(WatchReply.newBuilder()
                    .setCursor(logs.cursor())
                    .addAllChanges(events)
                    .setCurrent(isCurrent)
                    .build());
        }
        wasCurrent = isCurrent;
        return true;
    }

    /** Paths depend on a position in the namespace, so its first reply precedes those of the clusters. */
    private Optional<Batch> nextBatch() {
        Optional<Received> next = pending.stream()
                .filter(received -> hasNamespacePosition || received.group == GroupLogs.NAMES)
                .findFirst();
        next.ifPresent(received -> {
            pending.remove(received);
            if (received.group == GroupLogs.NAMES) {
                tree.laterChanges().cover(received.reply);
                hasNamespacePosition = true;
            }
            changes.prepare(received.reply.getChangesList());
        });
        return next.map(received -> new Batch(received, logs.delivered(received.group)));
    }

    /** Takes events from a batch until it is exhausted or they fill a reply. */
    private List<FileChange> fill(Batch from) {
        List<Change> all = from.received.reply.getChangesList();
        List<FileChange> events = new ArrayList<>();
        int bytes = 0;
        while (from.done < all.size() && bytes < REPLY_BYTES) {
            if (from.events == null) {
                from.events =
                        from.done < from.skipped ? Collections.emptyIterator() : changes.translate(all, from.done);
            }
            if (from.events.hasNext()) {
                FileChange event = from.events.next();
                if (event.getSerializedSize() > REPLY_BYTES) {
                    throw WatchGap.because("a path is longer than " + REPLY_BYTES + " bytes");
                }
                events.add(event);
                bytes += event.getSerializedSize();
            }
            if (!from.events.hasNext()) {
                tree.laterChanges().pass(all.get(from.done++));
                from.events = null;
            }
        }
        return events;
    }

    private void fail(RuntimeException reason) {
        synchronized (this) {
            failure = reason;
        }
        signal();
    }

    private static RuntimeException explained(RuntimeException failure) {
        if (failure instanceof FsException refused) {
            if (refused.errno() == Errno.ERANGE) {
                return WatchGap.because("changes since then have been deleted");
            }
            if (refused.errno() == Errno.ESTALE) {
                return WatchGap.because(
                        "the cursor precedes a restore or the rebuild of a cluster, or belongs to another system");
            }
        }
        return failure;
    }

    private void end() {
        synchronized (this) {
            ended = true;
            reserved.forEach(Reservation::close);
            reserved.clear();
        }
        logs.close();
        tree.close();
        changes.close();
    }
}
