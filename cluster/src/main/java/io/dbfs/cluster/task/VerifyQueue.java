package io.dbfs.cluster.task;

import io.dbfs.common.ChunkId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replicas that readers reported as missing or damaged, until their nodes are asked to verify them. Thread-safe. */
public final class VerifyQueue {
    /** Further reports for one node are dropped; readers repeat them. */
    private static final int PER_NODE_MAX = 1000;

    private final Map<Integer, Set<ChunkId>> waiting = new HashMap<>();

    synchronized void add(int node, ChunkId chunk) {
        Set<ChunkId> chunks = waiting.computeIfAbsent(node, ignored -> new LinkedHashSet<>());
        if (chunks.size() < PER_NODE_MAX) {
            chunks.add(chunk);
        }
    }

    /** Removes and returns up to {@code limit} chunks for a node to verify. */
    synchronized List<ChunkId> take(int node, int limit) {
        List<ChunkId> taken = new ArrayList<>();
        Iterator<ChunkId> chunks = waiting.getOrDefault(node, Set.of()).iterator();
        while (chunks.hasNext() && taken.size() < limit) {
            taken.add(chunks.next());
            chunks.remove();
        }
        return taken;
    }

    public synchronized void clear() {
        waiting.clear();
    }
}
