package io.dbfs.cluster.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorQueueTest {
    private static final long RETRIED_NANOS = 60_000_000_000L;

    private final MirrorQueue queue = new MirrorQueue(position(1));

    @Test
    void thePositionAdvancesWhenAllEarlierFilesAreCopied() {
        queue.add(reply(2, 10, 11));
        queue.add(reply(3, 12));
        queue.add(reply(4));
        Map.Entry<InodeId, MirrorQueue.Waiting> first = take(10, 0);
        Map.Entry<InodeId, MirrorQueue.Waiting> second = take(11, 0);
        copied(second);
        assertEquals(1, queue.reached().getIndex());
        copied(first);
        assertEquals(2, queue.reached().getIndex());
        copied(take(12, 0));
        assertEquals(4, queue.reached().getIndex());
    }

    @Test
    void aFileThatChangesWhileItIsCopiedIsCopiedAgain() {
        queue.add(reply(2, 10));
        Map.Entry<InodeId, MirrorQueue.Waiting> first = take(10, 0);
        queue.add(reply(3, 10));
        copied(first);
        assertEquals(2, queue.reached().getIndex());
        copied(take(10, 0));
        assertEquals(3, queue.reached().getIndex());
        assertEquals(0, queue.lag(0).getFiles());
    }

    @Test
    void aFileThatCannotBeCopiedHoldsThePositionAndNotTheOthers() {
        queue.add(reply(2, 10, 11));
        Map.Entry<InodeId, MirrorQueue.Waiting> failing = take(10, 0);
        queue.add(reply(3, 10));
        queue.failed(failing.getKey(), failing.getValue(), "unreadable", 0);
        copied(take(11, 0));
        assertEquals(1, queue.reached().getIndex());
        assertTrue(queue.take(0).isEmpty());
        copied(take(10, RETRIED_NANOS));
        assertEquals(3, queue.reached().getIndex());
    }

    @Test
    void theLagIsThatOfTheOldestChange() {
        queue.add(reply(2, 10, 11));
        assertEquals(2, queue.lag(5_000_000).getFiles());
        assertEquals(200, queue.lag(5_000_000).getBytes());
        assertEquals(5, queue.lag(5_000_000).getMillis());
    }

    @Test
    void theFileThatIsBeingCopiedCountsAsLag() {
        queue.add(reply(2, 10));
        Map.Entry<InodeId, MirrorQueue.Waiting> file = take(10, 0);
        assertEquals(List.of(10L), queue.lag(0).getInodesList());
        copied(file);
        assertEquals(0, queue.lag(0).getFiles());
    }

    private void copied(Map.Entry<InodeId, MirrorQueue.Waiting> file) {
        queue.copied(file.getKey(), file.getValue());
    }

    private Map.Entry<InodeId, MirrorQueue.Waiting> take(long expected, long nowNanos) {
        Map.Entry<InodeId, MirrorQueue.Waiting> next = queue.take(nowNanos).orElseThrow();
        assertEquals(new InodeId(expected), next.getKey());
        return next;
    }

    private static FollowReply reply(long index, long... inodes) {
        FollowReply.Builder reply = FollowReply.newBuilder().setPosition(position(index));
        for (long inode : inodes) {
            reply.addChanges(Change.newBuilder().setInode(inode).setSize(100));
        }
        return reply.build();
    }

    private static ChangePosition position(long index) {
        return ChangePosition.newBuilder().setLogId(1).setIndex(index).build();
    }
}
