package io.dbfs.client.coherence;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ReplyReceipt;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Keeps the kernel from counting the removal of a hard link twice. The kernel decrements its link count when the thread that has
 * called unlink(2) or rename(2) runs again. If another thread has received the lower count before that, the count can reach zero, and
 * link(2) then fails with ENOENT. Replies with the lower count therefore wait for that thread. Thread-safe.
 */
public final class LinkRemovals {
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    /** The wait for a thread in another PID namespace. It is short, because that thread's own next call waits too. */
    private static final Duration UNOBSERVED_WAIT = Duration.ofMillis(1);

    private static final long POLL_NANOS = 100_000;

    /** The kernel locks the inode during a removal, so only the latest one matters. */
    private final ConcurrentMap<InodeId, Removal> removals = new ConcurrentHashMap<>();

    private final NoticeTimer timer;
    private final Supplier<ReplyReceipt> currentReply;

    private record Removal(long linksBefore, ReplyReceipt reply) {}

    LinkRemovals(NoticeTimer timer, Supplier<ReplyReceipt> currentReply) {
        this.timer = timer;
        this.currentReply = currentReply;
    }

    /** Runs a command that removes one name of an inode, in the thread that serves the kernel's request. */
    public <T> T remove(InodeId inode, long linksBefore, Supplier<T> command) {
        Removal removal = new Removal(linksBefore, currentReply.get());
        removals.put(inode, removal);
        try {
            return command.get();
        } finally {
            CompletableFuture<Void> _ = timer.after(removal.reply().thread() == 0 ? UNOBSERVED_WAIT : WAIT_MAX)
                    .thenRun(() -> removals.remove(inode, removal));
        }
    }

    /** Waits until a link count can be reported to the kernel. */
    public void awaitCounted(InodeId inode, long links) {
        Removal removal = removals.get(inode);
        if (removal == null || links >= removal.linksBefore()) {
            return;
        }
        int thread = removal.reply().thread();
        if (thread != 0 && thread == currentReply.get().thread()) {
            return;
        }
        long start = timer.nowNanos();
        while (removal.equals(removals.get(inode))
                && !removal.reply().isProcessed()
                && timer.nowNanos() - start < WAIT_MAX.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
