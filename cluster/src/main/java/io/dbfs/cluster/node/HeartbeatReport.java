package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.BadCopies;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.HeartbeatRequest;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** Results of work to be reported with the next heartbeat. Bounded by the assigned work. Thread-safe. */
final class HeartbeatReport implements BadCopies {
    private final Set<Long> copied = new LinkedHashSet<>();
    private final Set<Long> notCopied = new LinkedHashSet<>();
    private final Set<Long> dropped = new LinkedHashSet<>();
    private final Set<Long> damaged = new LinkedHashSet<>();
    private final Set<Long> missing = new LinkedHashSet<>();
    private final Set<Long> notCompacted = new LinkedHashSet<>();

    synchronized void copied(ChunkId chunk) {
        copied.add(chunk.value());
    }

    synchronized void notCopied(ChunkId chunk) {
        notCopied.add(chunk.value());
    }

    synchronized void dropped(Collection<Long> chunks) {
        dropped.addAll(chunks);
    }

    @Override
    public synchronized void damaged(ChunkId chunk) {
        damaged.add(chunk.value());
    }

    @Override
    public synchronized void missing(ChunkId chunk) {
        missing.add(chunk.value());
    }

    @Override
    public synchronized int unreported() {
        return damaged.size() + missing.size();
    }

    synchronized void notCompacted(InodeId inode) {
        notCompacted.add(inode.value());
    }

    synchronized void writeTo(HeartbeatRequest.Builder request) {
        request.addAllCopied(copied)
                .addAllNotCopied(notCopied)
                .addAllDropped(dropped)
                .addAllDamaged(damaged)
                .addAllMissing(missing)
                .addAllNotCompacted(notCompacted);
    }

    /** Removes what this heartbeat reported, after the leader has acknowledged it. */
    synchronized void acknowledged(HeartbeatRequest request) {
        request.getCopiedList().forEach(copied::remove);
        request.getNotCopiedList().forEach(notCopied::remove);
        request.getDroppedList().forEach(dropped::remove);
        request.getDamagedList().forEach(damaged::remove);
        request.getMissingList().forEach(missing::remove);
        request.getNotCompactedList().forEach(notCompacted::remove);
    }
}
