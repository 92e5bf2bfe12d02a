package io.dbfs.cluster.task;

import com.google.common.primitives.Longs;
import com.google.common.primitives.UnsignedLongs;
import io.dbfs.proto.CheckChunksReply;
import io.dbfs.proto.CheckChunksRequest;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Divides the chunks of a node into the requests of one audit. Not thread-safe. */
public final class AuditPages {
    /** The end of the range of the last page. */
    public static final long LAST_CHUNK = -1;

    private static final int PAGE = 10_000;

    private final int node;
    /** All disks of a process are audited at once, so the IDs are not boxed. */
    private final long[] sorted;

    private int from;
    private long after;

    public AuditPages(int node, LongStream chunks) {
        this.node = node;
        this.sorted = chunks.toArray();
        UnsignedLongs.sort(sorted);
    }

    public boolean hasNext() {
        return after != LAST_CHUNK;
    }

    /** Sends the next page to the leader, and returns its reply. What the reply does not cover is part of the following page. */
    public CheckChunksReply next(Function<CheckChunksRequest, CheckChunksReply> leader) {
        int to = Math.min(sorted.length, from + PAGE);
        long upTo = to == sorted.length ? LAST_CHUNK : sorted[to - 1];
        CheckChunksReply reply = leader.apply(CheckChunksRequest.newBuilder()
                .setNodeId(node)
                .setConfirms(true)
                .setAfter(after)
                .setUpTo(upTo)
                .addAllChunkIds(Longs.asList(sorted).subList(from, to))
                .build());
        after = reply.getCheckedUpTo() == 0 ? upTo : reply.getCheckedUpTo();
        while (from < to && Long.compareUnsigned(sorted[from], after) <= 0) {
            from++;
        }
        return reply;
    }
}
