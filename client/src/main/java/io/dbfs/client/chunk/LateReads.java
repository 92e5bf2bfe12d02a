package io.dbfs.client.chunk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * Tracks slow reads so that an idle or faster replica can serve them. Unlike hedged requests, this needs no budget: if
 * all nodes are equally busy, none is faster. Thread-safe; bounded by the number of reads in progress.
 */
final class LateReads {
    private final Deque<ReplicatedRead> late = new ArrayDeque<>();
    /** This flag is checked without a lock after every read. */
    private volatile boolean empty = true;

    /** Adds a slow read. If a faster replica exists, the read is sent to it immediately. */
    void add(ReplicatedRead read) {
        synchronized (late) {
            late.add(read);
            empty = false;
        }
        share();
    }

    /** Called when a node has completed a read. */
    void share() {
        if (empty) {
            return;
        }
        synchronized (late) {
            for (Iterator<ReplicatedRead> reads = late.iterator(); reads.hasNext(); ) {
                if (reads.next().readFromQuicker()) {
                    reads.remove();
                }
            }
            empty = late.isEmpty();
        }
    }
}
