package io.dbfs.supernode.health;

import io.dbfs.proto.SlowOperation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes what a slow operation waits for. Mounts of all releases report this as text, which only this class parses.
 *
 * @param isLock whether the operation waits for a file lock
 * @param nodes the addresses of the storage nodes that it waits for
 */
record WaitTarget(boolean isLock, List<String> nodes) {
    private static final String LOCK = "lock";
    private static final String NODE_PREFIX = "node ";

    static WaitTarget of(SlowOperation operation) {
        String text = operation.getWaitsFor();
        List<String> nodes = Stream.of(text.split(", "))
                .filter(peer -> peer.startsWith(NODE_PREFIX))
                .map(peer -> peer.substring(NODE_PREFIX.length()))
                .toList();
        return new WaitTarget(text.startsWith(LOCK), nodes);
    }

    /** Returns the text for an operation that waits for the lock of a known process. */
    static String describeLock(long pid, String host) {
        return LOCK + " of pid " + pid + " on " + host;
    }
}
