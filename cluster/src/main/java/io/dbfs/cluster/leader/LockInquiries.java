package io.dbfs.cluster.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.InodeId;
import io.dbfs.proto.SettleInquiry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks mounts that hold a conflicting lock to release it if the file is closed by now. A mount receives an inquiry with the reply
 * to its next KeepLocks. Unsent inquiries about one file are merged. Thread-safe.
 */
final class LockInquiries {
    /** A mount that does not answer within this time is taken to still need the lock. */
    private static final long ANSWER_TIMEOUT_MILLIS = 2_000;

    /** Maximum number of pending inquiries for one mount. */
    private static final int PENDING_MAX = 256;

    /**
     * Whether each mount supports inquiries. One that has just locked its first file has not reported it yet; it receives the
     * inquiry with its first poll.
     */
    @GuardedBy("this")
    private final Map<Long, Boolean> supported = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, Inquiry> pending = new HashMap<>();

    @GuardedBy("this")
    private long lastId;

    private static final class Inquiry {
        private final long holder;
        private final InodeId inode;
        private final CompletableFuture<Void> answer = new CompletableFuture<>();
        private boolean sent;

        Inquiry(long holder, InodeId inode) {
            this.holder = holder;
            this.inode = inode;
        }
    }

    /** Records whether a polling mount supports inquiries. */
    void setSupported(long holder, boolean answers) {
        List<Inquiry> unanswered = new ArrayList<>();
        synchronized (this) {
            supported.put(holder, answers);
            if (!answers) {
                pending.values().stream()
                        .filter(inquiry -> inquiry.holder == holder)
                        .forEach(unanswered::add);
            }
        }
        unanswered.forEach(inquiry -> inquiry.answer.complete(null));
    }

    /** Forgets all mounts but these. */
    synchronized void retain(Collection<Long> holders) {
        supported.keySet().retainAll(holders);
    }

    /** Completes when the mount has answered or timed out; at once if it does not support inquiries. */
    CompletableFuture<Void> ask(long holder, InodeId inode) {
        Inquiry inquiry = inquiry(holder, inode);
        return inquiry == null ? CompletableFuture.completedFuture(null) : inquiry.answer;
    }

    private synchronized @Nullable Inquiry inquiry(long holder, InodeId inode) {
        if (!supported.getOrDefault(holder, true)) {
            return null;
        }
        int unanswered = 0;
        for (Inquiry other : pending.values()) {
            if (other.holder == holder && other.inode.equals(inode) && !other.sent) {
                return other;
            }
            unanswered += other.holder == holder ? 1 : 0;
        }
        if (unanswered >= PENDING_MAX) {
            return null;
        }
        Inquiry inquiry = new Inquiry(holder, inode);
        long id = ++lastId;
        pending.put(id, inquiry);
        var unused = inquiry.answer
                .completeOnTimeout(null, ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((answered, failure) -> remove(id));
        return inquiry;
    }

    private synchronized void remove(long id) {
        pending.remove(id);
    }

    /** Returns a mount's unsent inquiries and marks them as sent. */
    synchronized List<SettleInquiry> take(long holder) {
        List<SettleInquiry> taken = new ArrayList<>();
        pending.forEach((id, inquiry) -> {
            if (inquiry.holder == holder && !inquiry.sent) {
                inquiry.sent = true;
                taken.add(SettleInquiry.newBuilder()
                        .setId(id)
                        .setInode(inquiry.inode.value())
                        .build());
            }
        });
        return taken;
    }

    /** Completes an inquiry that the mount has answered. */
    void answered(long holder, long id) {
        Inquiry inquiry;
        synchronized (this) {
            inquiry = pending.get(id);
        }
        if (inquiry != null && inquiry.holder == holder) {
            inquiry.answer.complete(null);
        }
    }
}
