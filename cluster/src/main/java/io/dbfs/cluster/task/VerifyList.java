package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.ChunkId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The replicas and shards that a node is asked to verify.
 *
 * @param expectedMissing how many at the start of the list may be missing without a new fault of the node's disk
 */
public record VerifyList(List<Long> chunks, int expectedMissing) {
    /** Bounds the work for one reply. Only the audits of nodes of earlier releases, which ignore the count, have longer lists. */
    static final int LOOKUPS_MAX = 10_000;

    public VerifyList {
        chunks = List.copyOf(chunks);
    }

    /**
     * After a rollback, the records name chunks that have since been deleted or moved, until the audit has corrected them. The
     * last replica of such a chunk then stays recorded as damaged, and every later audit misses it again.
     */
    static VerifyList of(ContentsView view, int node, List<Long> chunks) {
        if (chunks.isEmpty() || view.timeline().rollback().getAuditing()) {
            return new VerifyList(chunks, chunks.size());
        }
        List<Long> expected = new ArrayList<>();
        List<Long> others = new ArrayList<>();
        for (int at = 0; at < chunks.size(); at++) {
            long id = chunks.get(at);
            boolean isExpected = at < LOOKUPS_MAX && !WholeReplicas.isWholeOn(view, node, new ChunkId(id));
            (isExpected ? expected : others).add(id);
        }
        return new VerifyList(Stream.concat(expected.stream(), others.stream()).toList(), expected.size());
    }
}
