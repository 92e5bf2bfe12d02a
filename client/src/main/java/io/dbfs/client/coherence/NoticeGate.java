package io.dbfs.client.coherence;

import io.dbfs.client.coherence.ProtectedReplies.Kind;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ReplyReceipt;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the notices about an inode while it has {@link ProtectedReplies}. The public methods are called by the thread that serves
 * the kernel's request. Thread-safe; never blocks, except where a method says that it waits.
 */
public final class NoticeGate {
    /** How often the replies of a pause are checked if no notice is waiting. */
    private static final Duration EXPIRY_PERIOD = Duration.ofMillis(25);

    /** A notice that takes longer is blocked by a locked page, and has already had its effect on replies. */
    private static final Duration SENDING_MAX = Duration.ofMillis(100);

    private static final Duration ANSWERING_MAX = Duration.ofMillis(500);
    private static final long POLL_NANOS = 200_000;

    /** A pause is changed only within an atomic operation of this map. */
    private final ConcurrentMap<InodeId, Pause> pauses = new ConcurrentHashMap<>();

    /** The number of notices per inode that have passed the gate, and may not have reached the kernel yet. */
    private final ConcurrentMap<InodeId, Integer> sending = new ConcurrentHashMap<>();

    private final AtomicLong ids = new AtomicLong();
    private final NoticeTimer timer;
    private final Supplier<ReplyReceipt> currentReply;

    private record Answer(Thread thread, CompletableFuture<Void> sent) {}

    private static final class Pause {
        private final ProtectedReplies replies = new ProtectedReplies();
        private final long id;
        private long reportedSize;
        private volatile boolean shrinks;
        private volatile @Nullable Answer answer;

        Pause(long id) {
            this.id = id;
        }
    }

    NoticeGate(NoticeTimer timer, Supplier<ReplyReceipt> currentReply) {
        this.timer = timer;
        this.currentReply = currentReply;
    }

    /**
     * Called before a read is refused, and when the kernel repeats a part of it. Pauses notices until a short reply was {@link
     * #answered}, or no further read is expected.
     *
     * @param shrinks whether the kernel has to learn a smaller size from that read
     * @return see {@link #pause}
     */
    public long hold(InodeId inode, boolean shrinks) {
        return extend(inode, pause -> {
            pause.shrinks |= shrinks;
            protect(pause, Kind.REREAD);
        });
    }

    /** As {@link #hold}, called before the short reply to the repeated read. */
    public void answering(InodeId inode, boolean shrinks) {
        long _ = extend(inode, pause -> {
            pause.shrinks |= shrinks;
            Answer earlier = pause.answer;
            pause.answer = new Answer(
                    Thread.currentThread(),
                    earlier == null || earlier.sent().isDone() ? new CompletableFuture<>() : earlier.sent());
            protect(pause, Kind.REREAD);
            if (pause.shrinks) {
                protect(pause, Kind.SHRINKAGE);
            }
        });
    }

    /** Called after the reply to any read. */
    public void answered(InodeId inode) {
        update(inode, pause -> {
            Answer answer = pause.answer;
            if (answer != null && answer.thread().equals(Thread.currentThread())) {
                pause.answer = null;
                pause.replies.remove(Kind.REREAD);
                answer.sent().complete(null);
            }
        });
    }

    /** Identifies the current period without notices about the inode; 0 if there is none. */
    public long pause(InodeId inode) {
        Pause pause = pauses.get(inode);
        return pause == null ? 0 : pause.id;
    }

    /** Waits until another thread's short reply has reached the kernel. */
    public void awaitAnswered(InodeId inode) {
        Pause pause = pauses.get(inode);
        Answer answer = pause == null ? null : pause.answer;
        if (answer != null && !answer.thread().equals(Thread.currentThread())) {
            answer.sent()
                    .completeOnTimeout(null, ANSWERING_MAX.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    /**
     * Called before the size of a file that another mount is writing is reported. If it has grown, this waits for the notices in
     * progress, and pauses others until the kernel has accepted the size.
     */
    public void reportingSize(InodeId inode, long size, boolean grows) {
        Consumer<Pause> report = pause -> {
            pause.reportedSize = size;
            pause.replies.reportSize(currentReply.get(), grows, timer.nowNanos());
        };
        if (grows) {
            var _ = extend(inode, report);
            awaitEarlierNotices(inode);
        } else {
            update(inode, report);
        }
    }

    /** Called when the kernel requests pages of the file up to {@code wanted}. */
    public void reading(InodeId inode, long wanted) {
        update(inode, pause -> {
            if (wanted >= pause.reportedSize) {
                pause.replies.readToEnd(currentReply.get().thread());
            }
        });
    }

    void reportingPermissions(InodeId inode) {
        long _ = extend(inode, pause -> protect(pause, Kind.PERMISSIONS));
    }

    /** Whether notices about the inode may be sent. */
    boolean isOpen(InodeId inode) {
        update(inode, pause -> pause.replies.expire(timer.nowNanos()));
        return !pauses.containsKey(inode);
    }

    /** Sends a notice if the gate is open or the notice is {@code overdue}. Returns whether it did. */
    boolean trySend(InodeId inode, boolean overdue, Runnable notice) {
        sending.merge(inode, 1, Integer::sum);
        try {
            boolean passes = overdue || isOpen(inode);
            if (passes) {
                notice.run();
            }
            return passes;
        } finally {
            sending.computeIfPresent(inode, (key, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Waits for the notices that have passed the gate. */
    public void awaitEarlierNotices(InodeId inode) {
        for (long waited = 0; sending.containsKey(inode) && waited < SENDING_MAX.toNanos(); waited += POLL_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void protect(Pause pause, Kind kind) {
        pause.replies.add(kind, currentReply.get(), timer.nowNanos());
    }

    /** Changes the pause of an inode, which begins if there is none. Returns its ID. */
    private long extend(InodeId inode, Consumer<Pause> change) {
        long newId = ids.incrementAndGet();
        Pause extended = pauses.compute(inode, (key, running) -> {
            Pause pause = running == null ? new Pause(newId) : running;
            change.accept(pause);
            return pause;
        });
        if (extended.id == newId) {
            expireLater(inode, newId);
        }
        return extended.id;
    }

    private void update(InodeId inode, Consumer<Pause> change) {
        pauses.computeIfPresent(inode, (key, pause) -> {
            change.accept(pause);
            return pause.replies.isEmpty() ? null : pause;
        });
    }

    private void expireLater(InodeId inode, long id) {
        CompletableFuture<Void> _ = timer.after(EXPIRY_PERIOD).thenRun(() -> {
            if (pause(inode) == id && !isOpen(inode)) {
                expireLater(inode, id);
            }
        });
    }
}
