package io.dbfs.client.coherence;

import io.dbfs.common.fs.ReplyReceipt;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The replies about one inode that no notice may overtake. Each is protected until its thread has processed it, and then for as
 * long as the next request of that thread is expected. Not thread-safe.
 */
final class ProtectedReplies {
    /** The limit for a thread that gets no CPU time. */
    static final Duration PROTECTION_MAX = Duration.ofSeconds(5);

    /** Why a reply is protected. */
    enum Kind {
        /** The reply has new permissions. */
        PERMISSIONS(0),
        /**
         * The reply has a larger size. If an earlier notice has overtaken it, the thread asks again before it reads.
         */
        GROWTH(100),
        /**
         * The reply repeats that size to the same thread. It was requested under protection, so the kernel accepts it.
         */
        REPEATED_GROWTH(0),
        /** A read was refused, or repeats a part of one. The kernel asks for the next page immediately, or never if it was read-ahead. */
        REREAD(500),
        /** The reply is a short read from which the kernel must learn a smaller size. */
        SHRINKAGE(0);

        private final long nextRequestNanos;

        Kind(long nextRequestMillis) {
            this.nextRequestNanos = Duration.ofMillis(nextRequestMillis).toNanos();
        }
    }

    private record Key(Kind kind, int thread) {}

    private final Map<Key, Protection> replies = new HashMap<>();
    private long grownNanos;

    void add(Kind kind, ReplyReceipt receipt, long nowNanos) {
        replies.put(new Key(kind, receipt.thread()), new Protection(receipt, nowNanos + PROTECTION_MAX.toNanos()));
    }

    void remove(Kind kind) {
        replies.keySet().removeIf(key -> key.kind() == kind);
    }

    boolean has(Kind kind) {
        return replies.keySet().stream().anyMatch(key -> key.kind() == kind);
    }

    boolean isEmpty() {
        return replies.isEmpty();
    }

    /**
     * Records a reply with the size of the file.
     *
     * @param grows whether the size is larger than those before
     */
    void reportSize(ReplyReceipt receipt, boolean grows, long nowNanos) {
        int thread = receipt.thread();
        if (grows) {
            grownNanos = nowNanos;
            remove(Kind.REPEATED_GROWTH);
            add(Kind.GROWTH, receipt, nowNanos);
        } else if (thread != 0 && replies.containsKey(new Key(Kind.REPEATED_GROWTH, thread))) {
            sizeAccepted();
        } else if (thread != 0 && replies.containsKey(new Key(Kind.GROWTH, thread))) {
            add(Kind.REPEATED_GROWTH, receipt, nowNanos);
        } else if (has(Kind.GROWTH) && nowNanos - grownNanos < Kind.GROWTH.nextRequestNanos) {
            add(Kind.GROWTH, receipt, nowNanos);
        }
    }

    /** Records that a thread reads pages up to the reported size, and so depends on no further reply with that size. */
    void readToEnd(int thread) {
        replies.remove(new Key(Kind.GROWTH, thread));
    }

    /** Removes the replies that need no protection any more. */
    void expire(long nowNanos) {
        boolean wasRepeated = has(Kind.REPEATED_GROWTH);
        replies.entrySet()
                .removeIf(reply -> reply.getValue().hasEnded(reply.getKey().kind(), nowNanos));
        if (wasRepeated && !has(Kind.REPEATED_GROWTH)) {
            sizeAccepted();
        }
    }

    private void sizeAccepted() {
        remove(Kind.GROWTH);
        remove(Kind.REPEATED_GROWTH);
    }

    private static final class Protection {
        private final ReplyReceipt receipt;
        private long endNanos;
        private boolean processed;

        Protection(ReplyReceipt receipt, long endNanos) {
            this.receipt = receipt;
            this.endNanos = endNanos;
        }

        boolean hasEnded(Kind kind, long nowNanos) {
            if (!processed && receipt.isProcessed()) {
                processed = true;
                endNanos = nowNanos + kind.nextRequestNanos;
            }
            return nowNanos - endNanos >= 0;
        }
    }
}
