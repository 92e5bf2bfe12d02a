package io.dbfs.client.connection;

import io.dbfs.client.model.OperationId;
import io.dbfs.client.takeover.OperationRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.takeover.KeptRecord;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Numbers the operations of one client at one group. The group's idempotency table drops an outcome once all operations up to it
 * are acknowledged, and keeps at most 1024 per client. So the window of unacknowledged operations is limited to {@link #WINDOW}.
 * Thread-safe.
 */
final class OpSequencer {
    /** Half of the outcomes that a group keeps per client. */
    static final int WINDOW = 512;

    private final long client;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    /** Finished numbers from {@link #lowest} on, indexed by number modulo the window. */
    private final BitSet answered = new BitSet(WINDOW);

    private long lowest;
    private long next;

    private final KeptRecord record;

    /**
     * The sequence numbers of an earlier daemon that may be resent. Some never are, so they are dropped when the window
     * is full.
     */
    private final Set<Long> inherited = new HashSet<>();

    /** The operations that have timed out and will be sent again, each with the action that does so. */
    private final Map<Long, Runnable> suspended = new HashMap<>();

    OpSequencer(long client, OperationRecords.Sequence sequence) {
        this.client = client;
        this.record = sequence.record();
        this.next = sequence.next();
        sequence.unanswered().stream().filter(number -> next - number <= WINDOW).forEach(inherited::add);
        this.lowest = inherited.stream().min(Long::compare).orElse(next);
        for (long number = lowest; number < next; number++) {
            answered.set(slot(number), !inherited.contains(number));
        }
    }

    long client() {
        return client;
    }

    /**
     * A new operation id. The caller must pass it to {@link #answered} in the end.
     *
     * @throws FsException ETIMEDOUT when the window stays full for {@code timeoutNanos}
     */
    OperationId next(long timeoutNanos) {
        lock.lock();
        try {
            long left = timeoutNanos;
            while (next - lowest >= WINDOW) {
                if (inherited.remove(lowest)) {
                    finish(lowest);
                    continue;
                }
                Runnable resume = suspended.remove(lowest);
                if (resume != null) {
                    runUnlocked(resume);
                    continue;
                }
                if (left <= 0) {
                    throw new FsException(
                            Errno.ETIMEDOUT, "operation " + lowest + " of client " + client + " has no reply yet");
                }
                left = advanced.awaitNanos(left);
            }
            record.setKey(next + 1);
            return new OperationId(client, next++, lowest);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for operation " + lowest);
        } finally {
            lock.unlock();
        }
    }

    private void runUnlocked(Runnable action) {
        lock.unlock();
        try {
            action.run();
        } finally {
            lock.lock();
        }
    }

    /**
     * Keeps an operation unacknowledged after a timeout, so that the group remembers its outcome.
     *
     * @param resume runs if the operation blocks the window; the operation is then either answered or suspended again
     */
    void suspend(OperationId op, Runnable resume) {
        lock.lock();
        try {
            suspended.put(op.sequence(), resume);
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The operation has its outcome or was abandoned, and will not be sent again. */
    void answered(OperationId op) {
        lock.lock();
        try {
            finish(op.sequence());
        } finally {
            lock.unlock();
        }
    }

    /** As {@link #answered}, for an operation of an earlier daemon. */
    void repeated(OperationId op) {
        lock.lock();
        try {
            if (op.client() == client && inherited.remove(op.sequence())) {
                finish(op.sequence());
            }
        } finally {
            lock.unlock();
        }
    }

    private void finish(long number) {
        suspended.remove(number);
        answered.set(slot(number));
        while (lowest < next && answered.get(slot(lowest))) {
            answered.clear(slot(lowest));
            lowest++;
        }
        advanced.signalAll();
    }

    private static int slot(long sequence) {
        return (int) (sequence % WINDOW);
    }
}
