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
 * Asks mounts that hold a conflicting lock to release it if the file is closed by now, and recalls delegations. A
 * mount receives an inquiry with the reply to its next KeepLocks. Unsent inquiries about one file are merged. Thread-safe.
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

        /** The delegation that is recalled, or 0. */
        private final long delegation;

        private final CompletableFuture<Void> answer = new CompletableFuture<>();
        private boolean sent;

        Inquiry(long holder, InodeId inode, long delegation) {
            this.delegation = delegation;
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
        return recall(holder, inode, 0);
    }

    /** As {@link #ask}. The mount answers by returning the delegation. */
    CompletableFuture<Void> recall(long holder, InodeId inode, long delegation) {
        Inquiry inquiry = inquiry(holder, inode, delegation);
        return inquiry == null ? CompletableFuture.completedFuture(null) : inquiry.answer;
    }

    private synchronized @Nullable Inquiry inquiry(long holder, InodeId inode, long delegation) {
        if (!supported.getOrDefault(holder, true)) {
            return null;
        }
        int unanswered = 0;
        for (Inquiry other : pending.values()) {
            // A recall that was sent is shared too. It is repeated after its timeout.
            if (other.holder == holder
                    && other.inode.equals(inode)
                    && other.delegation == delegation
                    && (!other.sent || delegation != 0)
                    && !other.answer.isDone()) {
                return other;
            }
            unanswered += other.holder == holder ? 1 : 0;
        }
        if (unanswered >= PENDING_MAX) {
            return null;
        }
        Inquiry inquiry = new Inquiry(holder, inode, delegation);
        long id = ++lastId;
        pending.put(id, inquiry);
        var _ = inquiry.answer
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
                        .setDelegation(inquiry.delegation)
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

    /** Completes the recall of a delegation that the mount has returned. */
    void returned(long holder, long delegation) {
        List<Inquiry> recalls;
        synchronized (this) {
            recalls = pending.values().stream()
                    .filter(inquiry -> inquiry.holder == holder && inquiry.delegation == delegation)
                    .toList();
        }
        recalls.forEach(inquiry -> inquiry.answer.complete(null));
    }

    /** Returns whether the next poll of a mount has an inquiry to deliver. */
    synchronized boolean hasUnsent(long holder) {
        return pending.values().stream().anyMatch(inquiry -> inquiry.holder == holder && !inquiry.sent);
    }
}
