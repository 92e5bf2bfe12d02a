package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.BelowCopies;
import io.dbfs.cluster.contents.state.ContentsTables.ExtentKey;
import io.dbfs.cluster.contents.state.ContentsTables.HolderFile;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.cluster.contents.state.ContentsTables.RankedChunk;
import io.dbfs.cluster.contents.state.ContentsTables.Sharer;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.common.ShardIds;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.ListedLock;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.MirrorRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.OwnedLock;
import io.dbfs.proto.RetainedFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the contents' state in records. As thread-safe as its {@link StateView}, and to be closed soon. */
public final class ContentsView implements AutoCloseable {
    private final StateView live;
    private final StateReader view;

    /** Takes ownership of {@code view}. */
    public ContentsView(StateView view) {
        this(view, view);
    }

    private ContentsView(StateView live, StateReader view) {
        this.live = live;
        this.view = view;
    }

    /**
     * Returns the files as they were in a snapshot, or this view for epoch 0. The result is valid until this view is closed.
     *
     * @throws io.dbfs.common.FsException ESTALE if the cluster does not have this epoch
     */
    public ContentsView at(long epoch) {
        return epoch == 0 ? this : new ContentsView(live, ContentsTables.HISTORY.at(live, epoch));
    }

    /** Returns the timeline of the chunk IDs. */
    public Timeline timeline() {
        return new Timeline(live);
    }

    /** Returns the history that is kept for snapshots. */
    public ContentsHistory history() {
        return new ContentsHistory(live);
    }

    /** Settings and counters; the default instance until the cluster is formed. */
    public ContentsRecord cluster() {
        return ContentsTables.CLUSTER.get(view).orElse(ContentsRecord.getDefaultInstance());
    }

    /** Returns the pins of the change log; see {@link ChangeLogReader}. */
    public List<ChangePin> pins() {
        return ChangeLogReader.pins(live);
    }

    /** Index of the last log entry after {@code index} that changed a file; {@code index} if there is none. */
    public long lastChange(long index) {
        return ChangeLogReader.of(live).map(log -> log.lastChange(index)).orElse(index);
    }

    /** Every node, by id. */
    public List<NodeRecord> nodes() {
        List<NodeRecord> nodes = new ArrayList<>();
        ContentsTables.NODES.scan(view, (id, node) -> nodes.add(node));
        return nodes;
    }

    /** A file's attributes; {@code exists} is false if there is no record. */
    public FileAttributes attributes(InodeId inode) {
        return ContentsTables.FILES
                .get(view, inode)
                .map(FileRecord::getAttributes)
                .orElseGet(() ->
                        FileAttributes.newBuilder().setInode(inode.value()).build());
    }

    /** Returns the number of a file's extents. */
    public long extentCount(InodeId inode) {
        return ContentsTables.FILES.get(view, inode).map(FileRecord::getExtents).orElse(0L);
    }

    /** Visits a file's extents that reach beyond {@code from}, in order, until {@code visitor} returns false. */
    public void extents(InodeId inode, long from, Predicate<Extent> visitor) {
        versionedExtents(inode, from, piece -> visitor.test(piece.getExtent()));
    }

    /** As {@link #extents}, with the version of each. */
    public void versionedExtents(InodeId inode, long from, Predicate<ExtentRecord> visitor) {
        ContentsTables.EXTENTS.scan(
                view,
                ExtentKey.beyond(inode, from),
                1,
                (key, piece) -> visitor.test(InlineBytes.with(view, inode, piece)));
    }

    /** As {@link #extents}, without the data of inline extents that is stored separately. */
    public void bareExtents(InodeId inode, long from, Predicate<Extent> visitor) {
        ContentsTables.EXTENTS.scan(
                view, ExtentKey.beyond(inode, from), 1, (key, piece) -> visitor.test(piece.getExtent()));
    }

    /** Visits the files with inode ids above {@code after}, in order, until {@code visitor} returns false. Skips retained versions. */
    public void files(long after, Predicate<FileAttributes> visitor) {
        if (after != -1) {
            ContentsTables.FILES.scan(
                    view,
                    new InodeId(after + 1),
                    0,
                    (inode, file) -> InternalInodes.isRetained(inode.value()) || visitor.test(file.getAttributes()));
        }
    }

    /** How far a mirror has copied the other cluster. */
    public Optional<MirrorRecord> mirror() {
        return ContentsTables.MIRROR.get(view);
    }

    /** Returns up to {@code limit} retained files with IDs above {@code after}, in order. */
    public List<RetainedFile> retained(long after, int limit) {
        List<RetainedFile> files = new ArrayList<>();
        if (after != -1) {
            ContentsTables.RETAINED.scan(
                    view, new InodeId(after + 1), 0, (id, file) -> files.add(file) && files.size() < limit);
        }
        return files;
    }

    public boolean isRetained(InodeId id) {
        return ContentsTables.RETAINED.get(view, id).isPresent();
    }

    /** Returns the end of the change log; empty if the feature level has none. */
    public Optional<ChangePosition> position() {
        return ChangeLogReader.of(live).map(ChangeLogReader::newest);
    }

    /** A chunk's record. */
    public Optional<ChunkRecord> chunk(ChunkId chunk) {
        return ContentsTables.CHUNKS.get(view, chunk);
    }

    /** Returns the chunk of a recorded shard, and any other ID unchanged. */
    public ChunkId owner(ChunkId file) {
        return ShardIds.isShard(file.value())
                ? ContentsTables.SHARDS.get(view, file).map(ChunkId::new).orElse(file)
                : file;
    }

    /** Whether a file refers to a chunk that holds no bytes of unrelated files. */
    public boolean refers(InodeId inode, ChunkId chunk) {
        return chunk(chunk)
                .filter(record -> !record.getPack() && record.getLiveBytes() > 0)
                .filter(record -> record.getInode() == inode.value()
                        || ContentsTables.SHARERS
                                .get(view, new Sharer(chunk, inode.value()))
                                .isPresent())
                .isPresent();
    }

    /** Visits under-replicated chunks, those with the fewest replicas first, until {@code visitor} returns false. */
    public void belowCopies(Predicate<ChunkId> visitor) {
        ContentsTables.BELOW_COPIES.scan(view, waiting -> visitor.test(waiting.chunk()));
    }

    /** Visits chunks with enough replicas on too few hosts and ids above {@code after}, until {@code visitor} returns false. */
    public void misplaced(long after, Predicate<ChunkId> visitor) {
        ContentsTables.MISPLACED.scan(view, new ChunkId(after + 1), 0, visitor);
    }

    /**
     * Visits chunks with ids above {@code after} in order, until {@code visitor} returns false. The flag says whether the chunk's
     * record has to be re-evaluated: it has surplus replicas, is wrongly marked as misplaced or not misplaced, or waits for repair with an
     * outdated number of replicas.
     */
    public void chunks(long after, BiPredicate<ChunkId, Boolean> visitor) {
        ContentsRecord cluster = cluster();
        Map<Integer, NodeRecord> nodes = new HashMap<>();
        nodes().forEach(node -> nodes.put(node.getNodeId(), node));
        ContentsTables.CHUNKS.scan(view, new ChunkId(after + 1), 0, (chunk, record) -> {
            if (record.getStripesCount() > 0) {
                return visitor.test(
                        chunk,
                        !EncodedHealth.of(cluster, record, id -> Optional.ofNullable(nodes.get(id)))
                                .isRecordedIn(record));
            }
            ChunkSpread spread = ChunkSpread.of(record, id -> Optional.ofNullable(nodes.get(id)), Set.of());
            int wanted = ReplicaCounts.wanted(cluster, record);
            boolean stale = spread.misplaced(cluster, wanted) != record.getMisplaced()
                    || !spread.surplus(wanted).isEmpty()
                    || (record.getWaitsAt() != 0
                            && record.getWaitsAt() != spread.copies().size() + 1);
            return visitor.test(chunk, stale);
        });
    }

    /**
     * Visits under-replicated chunks with this many replicas and ids above {@code after}, until {@code visitor} returns false.
     */
    public void belowCopies(int copies, long after, Predicate<ChunkId> visitor) {
        if (after != -1) {
            ContentsTables.BELOW_COPIES.scan(
                    view, new BelowCopies(copies, new ChunkId(after + 1)), 1, waiting -> visitor.test(waiting.chunk()));
        }
    }

    /** Visits chunks whose target was raised, with ids above {@code after}, until {@code visitor} returns false. */
    public void growing(long after, Predicate<ChunkId> visitor) {
        ContentsTables.GROWING.scan(view, new ChunkId(after + 1), 0, visitor);
    }

    /** Visits files whose new storage class is still being applied, until {@code visitor} returns false. */
    public void reclassifying(Predicate<InodeId> visitor) {
        ContentsTables.RECLASSIFYING.scan(view, (inode, position) -> visitor.test(inode));
    }

    /** Visits files that refer to a chunk without owning it, until {@code visitor} returns false. */
    public void sharers(ChunkId chunk, Predicate<InodeId> visitor) {
        ContentsTables.SHARERS.scan(
                view, new Sharer(chunk, 0), 1, (sharer, bytes) -> visitor.test(new InodeId(sharer.inode())));
    }

    /** Visits replicas and shards recorded on a node with ids above {@code after}, in order, until {@code visitor} returns false. */
    public void chunksOn(int node, long after, Predicate<ChunkId> visitor) {
        ContentsTables.ON_NODE.scan(
                view, new NodeChunk(node, new ChunkId(after + 1)), 1, replica -> visitor.test(replica.chunk()));
    }

    /** Whether any chunk is recorded on a node. */
    public boolean holdsChunks(int node) {
        return ContentsTables.ON_NODE.first(view, NodeChunk.first(node), 1).isPresent();
    }

    /** Visits chunks that a node has to delete, until {@code visitor} returns false. */
    public void drops(int node, Predicate<ChunkId> visitor) {
        ContentsTables.DROPS.scan(view, NodeChunk.first(node), 1, drop -> visitor.test(drop.chunk()));
    }

    /** Whether a replica or a shard is recorded on a node. */
    public boolean holds(int node, ChunkId file) {
        return ContentsTables.ON_NODE.contains(view, new NodeChunk(node, file));
    }

    /** Whether a node has to delete a chunk. */
    public boolean drops(int node, ChunkId chunk) {
        return ContentsTables.DROPS.contains(view, new NodeChunk(node, chunk));
    }

    /** Whether a chunk is recorded as abandoned. */
    public boolean isAbandoned(ChunkId chunk) {
        return ContentsTables.ABANDONED.contains(view, chunk);
    }

    /** Whether there are entries of abandoned chunks below the low watermark, which makes them redundant. */
    public boolean hasAbandonedBelow(long watermark) {
        return ContentsTables.ABANDONED
                .first(view, new ChunkId(0), 0)
                .filter(chunk -> Long.compareUnsigned(chunk.value(), watermark) < 0)
                .isPresent();
    }

    /** Visits dropped files with extents still to be released. */
    public void releasing(Predicate<InodeId> visitor) {
        ContentsTables.RELEASING.scan(view, visitor);
    }

    /** Visits files with inline extents that are worth rewriting. */
    public void crowded(Predicate<InodeId> visitor) {
        ContentsTables.CROWDED.scan(view, visitor);
    }

    /** Visits files whose inline data belongs in a pack, from an inode on, until {@code visitor} returns false. */
    public void packable(InodeId from, Predicate<InodeId> visitor) {
        ContentsTables.PACKABLE.scan(view, from, 0, visitor);
    }

    /** Visits chunks other than packs that are worth compacting, the sparsest first, until {@code visitor} returns false. */
    public void wastefulChunks(RankedChunk from, Predicate<RankedChunk> visitor) {
        ContentsTables.WASTEFUL_CHUNKS.scan(view, from, 0, visitor);
    }

    /** As {@link #wastefulChunks}, for packs. */
    public void wastefulPacks(RankedChunk from, Predicate<RankedChunk> visitor) {
        ContentsTables.WASTEFUL_PACKS.scan(view, from, 0, visitor);
    }

    /** Returns an extent that {@link #bareExtents} has visited, with its inline data. */
    public Extent withBytes(InodeId inode, Extent bare) {
        return InlineBytes.with(
                        view, inode, ExtentRecord.newBuilder().setExtent(bare).build())
                .getExtent();
    }

    /** Visits the sparse chunks that were listed below feature level 2. */
    public void sparse(Predicate<ChunkId> visitor) {
        ContentsTables.SPARSE.scan(view, visitor);
    }

    /** A lock that conflicts with {@code wanted}, if any. */
    public Optional<OwnedLock> lockConflict(InodeId inode, OwnedLock wanted) {
        return locks(inode).conflict(FileLock.of(wanted)).map(FileLock::toRecord);
    }

    /** The mounts whose locks conflict with {@code wanted}. */
    public Set<Long> lockBlockers(InodeId inode, OwnedLock wanted) {
        return locks(inode).blockers(FileLock.of(wanted)).stream()
                .map(FileLock.Owner::holder)
                .collect(Collectors.toSet());
    }

    /** Returns the mount to which the locks of a file are delegated. */
    public Optional<LockTable.Delegate> lockDelegate(InodeId inode) {
        return locks(inode).delegate();
    }

    /** Whether a mount holds or waits for a lock, or has a delegation. */
    public boolean isLocking(long holder) {
        return ContentsTables.LOCKED_BY
                .first(view, new HolderFile(holder, 0), 1)
                .isPresent();
    }

    /** Whether a lock request is still queued. */
    public boolean isWaitingForLock(InodeId inode, long ticket) {
        return locks(inode).isWaiting(ticket);
    }

    /** The lease of a mount with locks in this cluster. */
    public Optional<LockHolderRecord> lockHolder(long holder) {
        return ContentsTables.LOCK_HOLDERS.get(view, holder);
    }

    /** The leases of all mounts with locks in this cluster, by holder id. */
    public Map<Long, LockHolderRecord> lockHolders() {
        Map<Long, LockHolderRecord> holders = new LinkedHashMap<>();
        ContentsTables.LOCK_HOLDERS.scan(view, (holder, lease) -> {
            holders.put(holder, lease);
            return true;
        });
        return holders;
    }

    /** Lists up to {@code limit} locks and waiting requests, ordered by inode. */
    public List<ListedLock> listLocks(int limit) {
        List<ListedLock> listed = new ArrayList<>();
        ContentsTables.LOCKS.scan(view, (inode, locks) -> {
            locks.getHeldList().forEach(lock -> listed.add(listed(inode, lock, /* waiting= */ false)));
            locks.getWaitingList().forEach(wait -> listed.add(listed(inode, wait.getWanted(), /* waiting= */ true)));
            return listed.size() < limit;
        });
        return listed.subList(0, Math.min(limit, listed.size()));
    }

    private static ListedLock listed(InodeId inode, OwnedLock lock, boolean waiting) {
        return ListedLock.newBuilder()
                .setInode(inode.value())
                .setHolder(lock.getHolder())
                .setRange(lock.getRange())
                .setWaiting(waiting)
                .build();
    }

    private LockTable locks(InodeId inode) {
        return LockTables.read(view, inode);
    }

    @Override
    public void close() {
        live.close();
    }

    /** Visits the records of the chunks with IDs above {@code after}, until {@code visitor} returns false. */
    public void chunkRecords(long after, BiPredicate<ChunkId, ChunkRecord> visitor) {
        ContentsTables.CHUNKS.scan(view, new ChunkId(after + 1), 0, visitor::test);
    }
}
