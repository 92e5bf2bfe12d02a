package io.dbfs.support.host;

import java.util.HashMap;
import java.util.Map;

/**
 * Free space of nodes that may share a filesystem: it is divided equally, so that no byte is counted twice. Add all nodes before
 * asking.
 */
public final class FilesystemShares {
    private final Map<String, Shared> filesystems = new HashMap<>();

    private static final class Shared {
        private long freeBytes = Long.MAX_VALUE;
        private long expectedBytes;
        private int nodes;
    }

    /**
     * Adds a node.
     *
     * @param node its unique name
     * @param filesystem from {@link FilesystemId}; empty: not shared
     * @param freeBytes as reported by the node; the lowest report of a filesystem counts
     * @param expectedBytes data that is being written to the node
     */
    public void add(String node, String filesystem, long freeBytes, long expectedBytes) {
        Shared shared = filesystems.computeIfAbsent(key(node, filesystem), unseen -> new Shared());
        shared.freeBytes = Math.min(shared.freeBytes, freeBytes);
        shared.expectedBytes += expectedBytes;
        shared.nodes++;
    }

    /** The free space that an added node can use. */
    public long freeBytes(String node, String filesystem) {
        Shared shared = filesystems.get(key(node, filesystem));
        return shared == null ? 0 : Math.max(0, shared.freeBytes - shared.expectedBytes) / shared.nodes;
    }

    private static String key(String node, String filesystem) {
        return filesystem.isEmpty() ? "node " + node : "filesystem " + filesystem;
    }
}
