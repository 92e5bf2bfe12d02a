package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.BelowCopies;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.ShardIds;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KeySet;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The chunk records changed by one command. {@link #flush} writes them at the command's end, with everything that follows from
 * the changes: a chunk that neither files nor snapshots refer to is deleted from the records and queued for deletion on its nodes, and an
 * under-replicated one is queued for repair.
 */
public final class ChunkLedger {
    private final ContentsState state;
    private final ChunkSharers sharers;
    private final ChunkWaste waste;
    private final ChunkTargets targets;
    private final StripeRecords stripes;
    /** In id order, so that all replicas write the same mutations. Empty: the chunk has no record. */
    private final TreeMap<ChunkId, Optional<ChunkRecord.Builder>> touched =
            new TreeMap<>((one, other) -> Long.compareUnsigned(one.value(), other.value()));

    private Set<Integer> shortOfSpace = Set.of();

    ChunkLedger(ContentsState state) {
        this.state = state;
        this.sharers = new ChunkSharers(state.changes());
        this.waste = new ChunkWaste(state);
        this.targets = new ChunkTargets(state);
        this.stripes = new StripeRecords(state);
    }

    /** Surplus replicas on these nodes are dropped first. */
    public void setShortOfSpace(List<Integer> nodes) {
        shortOfSpace = Set.copyOf(nodes);
    }

    /** A chunk's record for reading and editing; empty if there is none. */
    public Optional<ChunkRecord.Builder> find(ChunkId chunk) {
        return touched.computeIfAbsent(
                chunk, id -> ContentsTables.CHUNKS.get(state.changes(), id).map(ChunkRecord::toBuilder));
    }

    /** As {@link #find}, for the chunk of a replica or a shard. */
    public Optional<ChunkRecord.Builder> findOwner(ChunkId file) {
        return ShardIds.isShard(file.value())
                ? ContentsTables.SHARDS
                        .get(state.changes(), file)
                        .map(ChunkId::new)
                        .flatMap(this::find)
                : find(file);
    }

    /**
     * Registers a chunk written for a file. An existing record does not change.
     *
     * @throws FsException EIO if it has fewer acknowledged replicas than the cluster requires; ESTALE if it was abandoned, so
     *     that nodes may have deleted it, or written to the other cluster of a mirror pair
     */
    public void register(ChunkInfo chunk, InodeId inode) {
        ChunkId id = new ChunkId(chunk.getId());
        if (find(id).isPresent()) {
            return;
        }
        if (!ChunkIdRange.contains(state.cluster().getChunkRange(), chunk.getId())) {
            throw new FsException(
                    Errno.ESTALE, "chunk " + Long.toHexString(chunk.getId()) + " belongs to another cluster");
        }
        if (Long.compareUnsigned(chunk.getId(), state.cluster().getVoidBelow()) < 0) {
            throw new FsException(Errno.ESTALE, "chunk " + Long.toHexString(chunk.getId()) + " is void");
        }
        if (ContentsTables.ABANDONED.contains(state.changes(), id)) {
            throw new FsException(Errno.ESTALE, "chunk " + Long.toHexString(chunk.getId()) + " was abandoned");
        }
        ChunkRecord.Builder record =
                ChunkRecord.newBuilder().setLength(chunk.getLength()).setInode(inode.value());
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            record.setChecksum(chunk.getChecksum())
                    .setCreatedSeconds(
                            TimeUnit.NANOSECONDS.toSeconds(state.changes().at().timeNanos()));
        }
        chunk.getReplicasList().stream()
                .distinct()
                .filter(node -> state.node(node).isPresent())
                .forEach(record::addReplicas);
        ContentsRecord.Builder cluster = state.cluster();
        boolean placedEarlier = Long.compareUnsigned(chunk.getId(), cluster.getPlacedEarlierBelow()) < 0;
        int minimum = placedEarlier ? 1 : ReplicaCounts.minimum(cluster, state.writerClass());
        record.setOwedReplicas(ReplicaCounts.encode(cluster, ReplicaCounts.of(cluster, state.writerClass())));
        if (record.getReplicasCount() < minimum) {
            // If a node has been removed since the upload, the writer can store the chunk again.
            boolean isOutdated = state.changes().at().level() >= FeatureLevel.RELEASE_0_4
                    && chunk.getReplicasList().stream()
                            .anyMatch(node -> state.node(node).isEmpty());
            throw new FsException(
                    isOutdated ? Errno.ESTALE : Errno.EIO,
                    "chunk " + Long.toHexString(chunk.getId()) + " has " + record.getReplicasCount()
                            + " replicas (expected: at least " + minimum + ")");
        }
        touched.put(id, Optional.of(record));
        state.cluster().setChunks(state.cluster().getChunks() + 1);
        record.getReplicasList().forEach(node -> ContentsTables.ON_NODE.add(state.changes(), new NodeChunk(node, id)));
    }

    /** As {@link #register}, for a chunk that unrelated files share. */
    public void registerPack(ChunkInfo pack, InodeId first) {
        ChunkId id = new ChunkId(pack.getId());
        if (find(id).isEmpty()) {
            register(pack, first);
            require(id).setPack(true);
        }
    }

    /** Adds to the chunk bytes that a file's extents refer to; negative when extents go. */
    void addLive(ChunkId chunk, InodeId inode, StorageClass storage, long bytes) {
        ChunkRecord.Builder record = require(chunk);
        ChunkTargets.addBytes(record, storage, bytes, bytes);
        if (storage.getErasure().getDataShards() > 0) {
            state.cluster().setErasureUsed(true);
        }
        record.setLiveBytes(record.getLiveBytes() + bytes).clearShrunkNanos();
        if (inode.value() != record.getInode()) {
            sharers.add(chunk, inode, bytes);
            record.setSharedLiveBytes(record.getSharedLiveBytes() + bytes);
        }
        if (record.getSharedLiveBytes() < 0 || record.getLiveBytes() < record.getSharedLiveBytes()) {
            throw new IllegalStateException("chunk " + Long.toHexString(chunk.value()) + ": live bytes "
                    + record.getLiveBytes() + ", of which others' " + record.getSharedLiveBytes());
        }
    }

    /** Adds to the chunk bytes that the extents saved for snapshots refer to; negative when these are dropped. */
    void addPast(ChunkId chunk, StorageClass storage, long bytes) {
        ChunkRecord.Builder record = require(chunk);
        ChunkTargets.addBytes(record, storage, bytes, 0);
        record.setPastBytes(record.getPastBytes() + bytes);
        if (record.getPastBytes() < 0) {
            throw new IllegalStateException("chunk " + chunk + ": past bytes " + record.getPastBytes());
        }
    }

    /** Records a replica on a node; a surplus one is dropped. */
    public void addReplica(ChunkId chunk, int node) {
        Optional<ChunkRecord.Builder> existing = find(chunk);
        if (existing.isEmpty()) {
            ContentsTables.DROPS.add(state.changes(), new NodeChunk(node, chunk));
            return;
        }
        ChunkRecord.Builder record = existing.get();
        place(chunk, record, node);
        removeDamaged(record, node);
    }

    private void place(ChunkId chunk, ChunkRecord.Builder record, int node) {
        if (!record.getReplicasList().contains(node)) {
            record.addReplicas(node);
            ContentsTables.ON_NODE.add(state.changes(), new NodeChunk(node, chunk));
            ContentsTables.DROPS.remove(state.changes(), new NodeChunk(node, chunk));
        }
    }

    /** Removes a missing replica. The last one stays recorded as damaged, because its node may find it again. */
    public void removeReplica(ChunkId chunk, int node) {
        if (ShardIds.isShard(chunk.value())) {
            findOwner(chunk).ifPresent(record -> stripes.forget(record, new NodeChunk(node, chunk)));
            return;
        }
        Optional<ChunkRecord.Builder> existing = find(chunk);
        if (existing.isEmpty()) {
            return;
        }
        if (existing.get().getReplicasCount() > 1) {
            drop(chunk, existing.get(), node);
        } else {
            addDamaged(existing.get(), node);
        }
    }

    /**
     * Marks a replica as damaged. It no longer counts, but its intact blocks are a source for repair until there are enough
     * intact replicas. One without a record is kept only if there is no intact replica.
     */
    public void damageReplica(ChunkId chunk, int node) {
        if (ShardIds.isShard(chunk.value())) {
            findOwner(chunk).ifPresent(record -> StripeRecords.damage(record, new NodeChunk(node, chunk)));
            return;
        }
        Optional<ChunkRecord.Builder> existing = find(chunk);
        if (existing.isEmpty()) {
            return;
        }
        ChunkRecord.Builder record = existing.get();
        if (!record.getReplicasList().contains(node)) {
            if (copies(record) > 0) {
                ContentsTables.DROPS.add(state.changes(), new NodeChunk(node, chunk));
                return;
            }
            place(chunk, record, node);
        }
        addDamaged(record, node);
    }

    private static void addDamaged(ChunkRecord.Builder record, int node) {
        if (!record.getDamagedList().contains(node) && record.getReplicasList().contains(node)) {
            record.addDamaged(node);
        }
    }

    private static void removeDamaged(ChunkRecord.Builder record, int node) {
        if (record.getDamagedList().contains(node)) {
            List<Integer> rest = new ArrayList<>(record.getDamagedList());
            rest.remove(Integer.valueOf(node));
            record.clearDamaged().addAllDamaged(rest);
        }
    }

    /** Writes every loaded record. */
    void flush() {
        touched.forEach((chunk, record) -> record.ifPresent(value -> flush(chunk, value)));
    }

    private void flush(ChunkId chunk, ChunkRecord.Builder record) {
        if (record.getLiveBytes() == 0 && record.getPastBytes() == 0) {
            release(chunk, record);
            return;
        }
        if (record.getLiveBytes() > 0 && record.getLiveBytes() == record.getSharedLiveBytes()) {
            transfer(chunk, record);
        }
        int wanted = ReplicaCounts.wanted(state.cluster(), record);
        ChunkSpread spread = dropSurplus(chunk, record, spread(record), wanted);
        if (record.getStripesCount() == 0) {
            stripes.count(record, Optional.empty());
            int copies = spread.copies().size();
            moveQueue(chunk, record, copies < targets.update(chunk, record, copies, wanted) ? copies + 1 : 0);
            markMisplaced(chunk, record, spread.misplaced(state.cluster(), wanted));
        } else {
            evaluateEncoded(chunk, record, wanted);
        }
        waste.update(chunk, record);
        count(record, Redundancy.spaceOf(record, record.getLiveBytes()));
        countSnapshotBytes(record);
        ContentsTables.CHUNKS.put(state.changes(), chunk, record.build());
    }

    private void evaluateEncoded(ChunkId chunk, ChunkRecord.Builder record, int wanted) {
        // The target is still recorded, because it applies again when the chunk is decoded.
        var _ = targets.update(chunk, record, wanted, wanted);
        EncodedHealth health = EncodedHealth.of(state.cluster(), record, state::node);
        stripes.count(record, Optional.of(health.state()));
        moveQueue(chunk, record, health.waitsAt());
        markMisplaced(chunk, record, health.misplaced());
    }

    /**
     * Updates the chunk's part of the space that only snapshots hold. That is the whole chunk if no file refers to it. Otherwise it is
     * an upper bound, because saved extents may overlap each other and live ones.
     */
    private void countSnapshotBytes(ChunkRecord.Builder record) {
        long unused = Math.max(0, Integer.toUnsignedLong(record.getLength()) - record.getLiveBytes());
        long held = record.getLiveBytes() == 0 && record.getPastBytes() > 0
                ? unused
                : Math.min(unused, record.getPastBytes());
        long more = Redundancy.spaceOf(record, held) - record.getSnapshotBytes();
        if (more != 0) {
            state.cluster().setSnapshotBytes(state.cluster().getSnapshotBytes() + more);
            record.setSnapshotBytes(record.getSnapshotBytes() + more);
        }
    }

    /** Updates the chunk's part of the cluster-wide total of referenced bytes. */
    private void count(ChunkRecord.Builder record, long referencedBytes) {
        long more = referencedBytes - record.getReferencedBytes();
        if (more != 0) {
            state.cluster().setReferencedBytes(state.cluster().getReferencedBytes() + more);
            record.setReferencedBytes(referencedBytes);
        }
    }

    /**
     * The owner no longer refers to the chunk: makes the first file that does the owner, so that the chunk is still rewritten
     * when sparse.
     */
    private void transfer(ChunkId chunk, ChunkRecord.Builder record) {
        ChunkSharers.NewOwner owner = sharers.takeFirst(chunk);
        record.setInode(owner.inode().value()).setSharedLiveBytes(record.getSharedLiveBytes() - owner.liveBytes());
    }

    void dropReplicas(ChunkId chunk, ChunkRecord.Builder record) {
        List.copyOf(record.getReplicasList()).forEach(node -> drop(chunk, record, node));
    }

    private void release(ChunkId chunk, ChunkRecord.Builder record) {
        dropReplicas(chunk, record);
        stripes.drop(record, shard -> true);
        stripes.count(record, Optional.empty());
        moveQueue(chunk, record, 0);
        targets.release(chunk, record);
        markMisplaced(chunk, record, false);
        waste.update(chunk, record);
        count(record, 0);
        countSnapshotBytes(record);
        ContentsTables.CHUNKS.delete(state.changes(), chunk);
        state.cluster().setChunks(state.cluster().getChunks() - 1);
    }

    /** Drops damaged replicas and those on leaving nodes, then surplus ones by {@link SurplusPolicy}. */
    private ChunkSpread dropSurplus(ChunkId chunk, ChunkRecord.Builder record, ChunkSpread spread, int wanted) {
        if (spread.copies().size() < wanted) {
            return spread;
        }
        if (state.cluster().getSpreadHosts() == 0) {
            dropSurplusInOrder(chunk, record, wanted);
            return spread(record);
        }
        // A replica on a dead node stays recorded: when the node returns, nothing has to be copied back.
        record.getReplicasList().stream()
                .filter(node -> record.getDamagedList().contains(node)
                        || state.node(node)
                                .filter(existing -> existing.getState() != NodeState.LEAVING)
                                .isEmpty())
                .toList()
                .forEach(node -> drop(chunk, record, node));
        List<Integer> surplus = spread.surplus(wanted);
        surplus.forEach(node -> drop(chunk, record, node));
        return surplus.isEmpty() ? spread : spread(record);
    }

    /** The rule from before replicas were spread over hosts; log entries of that time must replay with the same result. */
    private void dropSurplusInOrder(ChunkId chunk, ChunkRecord.Builder record, int wanted) {
        int kept = 0;
        for (int node : record.getReplicasList().toArray(new Integer[0])) {
            if (counts(record, node) && kept < wanted) {
                kept++;
            } else {
                drop(chunk, record, node);
            }
        }
    }

    private void drop(ChunkId chunk, ChunkRecord.Builder record, int node) {
        int at = record.getReplicasList().indexOf(node);
        if (at < 0) {
            return;
        }
        List<Integer> rest = new ArrayList<>(record.getReplicasList());
        rest.remove(/* index */ at);
        record.clearReplicas().addAllReplicas(rest);
        removeDamaged(record, node);
        ContentsTables.ON_NODE.remove(state.changes(), new NodeChunk(node, chunk));
        // A node that was removed by force asks for no deletions.
        if (state.node(node).isPresent()) {
            ContentsTables.DROPS.add(state.changes(), new NodeChunk(node, chunk));
        }
    }

    private ChunkSpread spread(ChunkRecord.Builder record) {
        return ChunkSpread.of(record, state::node, shortOfSpace);
    }

    /** Number of replicas that count. */
    private int copies(ChunkRecord.Builder record) {
        return (int) record.getReplicasList().stream()
                .filter(node -> counts(record, node))
                .count();
    }

    private boolean counts(ChunkRecord.Builder record, int node) {
        return state.keepsCopies(node) && !record.getDamagedList().contains(node);
    }

    private void moveQueue(ChunkId chunk, ChunkRecord.Builder record, int waitsAt) {
        int before = record.getWaitsAt();
        if (before == waitsAt) {
            return;
        }
        if (before != 0) {
            ContentsTables.BELOW_COPIES.remove(state.changes(), new BelowCopies(before - 1, chunk));
        }
        if (waitsAt != 0) {
            ContentsTables.BELOW_COPIES.add(state.changes(), new BelowCopies(waitsAt - 1, chunk));
        }
        state.cluster()
                .setChunksBelowCopies(state.cluster().getChunksBelowCopies() + count(waitsAt != 0) - count(before != 0))
                .setChunksLost(state.cluster().getChunksLost() + count(waitsAt == 1) - count(before == 1));
        record.setWaitsAt(waitsAt);
    }

    private void markMisplaced(ChunkId chunk, ChunkRecord.Builder record, boolean misplaced) {
        if (record.getMisplaced() == misplaced) {
            return;
        }
        record.setMisplaced(misplaced);
        mark(ContentsTables.MISPLACED, chunk, misplaced);
        state.cluster().setChunksMisplaced(state.cluster().getChunksMisplaced() + (misplaced ? 1 : -1));
    }

    private void mark(KeySet<ChunkId> chunks, ChunkId chunk, boolean belongs) {
        if (belongs) {
            chunks.add(state.changes(), chunk);
        } else {
            chunks.remove(state.changes(), chunk);
        }
    }

    private static int count(boolean one) {
        return one ? 1 : 0;
    }

    private ChunkRecord.Builder require(ChunkId chunk) {
        return find(chunk)
                .orElseThrow(
                        () -> new IllegalStateException("chunk " + Long.toHexString(chunk.value()) + " has no record"));
    }
}
