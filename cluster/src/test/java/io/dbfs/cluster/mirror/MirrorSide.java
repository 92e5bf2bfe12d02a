package io.dbfs.cluster.mirror;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ChunkIdRange;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChangeReplicas;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.RetainedFile;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.proto.SetDuty;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** A cluster of a pair in memory: its state, and its chunks as arrays. */
final class MirrorSide implements MirroredCluster, MirrorStore {
    private static final int CHUNK_BYTES = 1000;
    private static final int PAGE_EXTENTS = 5;

    /** Orders the changes of all clusters. */
    private static final AtomicLong CLOCK = new AtomicLong();

    private final Machine machine = new Machine();
    private final LostChunks lost = new LostChunks(node -> false);
    private final Map<Long, byte[]> chunks = new ConcurrentHashMap<>();
    private final List<DiskPolicy> allocations = new CopyOnWriteArrayList<>();
    private final int range;
    private long nextChunk;
    private int level;
    private final AtomicInteger failures = new AtomicInteger();

    /** {@code range}: of the ids of its chunks. */
    MirrorSide(int range) {
        this(range, FeatureLevel.NEWEST);
    }

    MirrorSide(int range, int level) {
        raise(level);
        this.range = range;
        this.nextChunk = ChunkIdRange.first(range);
    }

    void raise(int newLevel) {
        machine.raise(newLevel);
        level = newLevel;
    }

    <T> T query(Function<ContentsView, T> query) {
        try (ContentsView view = machine.view()) {
            return query.apply(view);
        }
    }

    /** Returns the disk policies with which chunks were allocated. */
    Set<DiskPolicy> allocatedWith() {
        return Set.copyOf(allocations);
    }

    List<RetainedFile> retained() {
        return query(view -> view.retained(0, Integer.MAX_VALUE));
    }

    @Override
    public int featureLevel() {
        return level;
    }

    @Override
    public ChangePosition probe(boolean copying) {
        return query(ContentsView::position).orElseThrow();
    }

    @Override
    public boolean isDeleted(InodeId inode) {
        return false;
    }

    void follow(long epoch, boolean serves) {
        machine.run(ContentsCommand.newBuilder()
                .setSetDuty(SetDuty.newBuilder()
                        .setStampsWrites(featureLevel() >= FeatureLevel.RELEASE_0_4)
                        .setDuty(ClusterDuty.newBuilder()
                                .setEpoch(epoch)
                                .setServes(serves)
                                .setChunkRange(range)
                                .setCopies(serves ? "" : "other")))
                .build());
    }

    /** Writes some random pieces: inline, of a chunk, or holes. */
    void write(InodeId inode, Random random, int space) {
        byte[] bytes = new byte[CHUNK_BYTES];
        random.nextBytes(bytes);
        long chunk = nextChunk++;
        chunks.put(chunk, bytes);
        CommitOperation.Builder commit = CommitOperation.newBuilder()
                .setInode(inode.value())
                .setTimeNanos(CLOCK.incrementAndGet())
                .addNewChunks(Machine.chunk(chunk, bytes.length, 1, 2));
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            int length = 1 + random.nextInt(400);
            int at = random.nextInt(CHUNK_BYTES - length);
            Extent.Builder extent =
                    Extent.newBuilder().setOffset(random.nextInt(space)).setLength(length);
            switch (random.nextInt(3)) {
                case 0 -> extent.setHole(true);
                case 1 -> extent.setInline(ByteString.copyFrom(bytes, at, length));
                default ->
                    extent.setChunk(ChunkSlice.newBuilder().setChunkId(chunk).setChunkOffset(at));
            }
            commit.addExtents(extent);
        }
        Refusals.check(machine.commit(commit).getRefusal());
    }

    /** Fills a file with extents of one byte that cannot be merged. */
    void fragment(InodeId inode, Random random, int extents) {
        for (int start = 0; start < extents; start += CHUNK_BYTES) {
            byte[] bytes = new byte[CHUNK_BYTES];
            random.nextBytes(bytes);
            long chunk = nextChunk++;
            chunks.put(chunk, bytes);
            CommitOperation.Builder commit = CommitOperation.newBuilder()
                    .setInode(inode.value())
                    .addNewChunks(Machine.chunk(chunk, bytes.length, 1, 2));
            for (int at = 0; at < CHUNK_BYTES; at++) {
                commit.addExtents(Extent.newBuilder()
                        .setOffset((long) start + at)
                        .setLength(1)
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk).setChunkOffset(CHUNK_BYTES - 1 - at)));
            }
            Refusals.check(machine.commit(commit).getRefusal());
        }
    }

    /** The next chunk is not stored, for a reason that also a changed file gives. */
    void failOnce() {
        failures.set(1);
    }

    void truncate(InodeId inode, long size) {
        Refusals.check(machine.run(ContentsOperation.newBuilder()
                        .setSetContents(SetContentsOperation.newBuilder()
                                .setInode(inode.value())
                                .setSize(size)
                                .setTimeNanos(CLOCK.incrementAndGet()))
                        .build())
                .getRefusal());
    }

    /** Appends one byte at this time of the client's clock. */
    void append(InodeId inode, long timeNanos) {
        Refusals.check(machine.commit(CommitOperation.newBuilder()
                        .setInode(inode.value())
                        .setTimeNanos(timeNanos)
                        .addExtents(Extent.newBuilder()
                                .setOffset(attributes(inode).getSize())
                                .setLength(1)
                                .setInline(ByteString.copyFromUtf8("x"))))
                .getRefusal());
    }

    /** Destroys all replicas, and records that as an audit does. */
    void loseChunks() {
        for (int node : List.of(1, 2)) {
            commit(ContentsCommand.newBuilder()
                    .setChangeReplicas(
                            ChangeReplicas.newBuilder().setNodeId(node).addAllDamaged(chunks.keySet()))
                    .build());
        }
        chunks.replaceAll((id, bytes) -> new byte[bytes.length]);
    }

    byte[] bytes(InodeId inode) {
        byte[] all = new byte[(int) attributes(inode).getSize()];
        try (ContentsView view = machine.view()) {
            view.extents(inode, 0, extent -> {
                byte[] source = extent.hasChunk()
                        ? chunks.get(extent.getChunk().getChunkId())
                        : extent.getInline().toByteArray();
                int from = extent.hasChunk() ? extent.getChunk().getChunkOffset() : 0;
                System.arraycopy(source, from, all, (int) extent.getOffset(), extent.getLength());
                return true;
            });
        }
        return all;
    }

    @Override
    public ListFilesReply files(long after) {
        return ListFilesReply.newBuilder()
                .addAllFiles(files(after, Integer.MAX_VALUE))
                .setEnd(true)
                .build();
    }

    @Override
    public ReadFileReply file(InodeId inode, long offset) {
        ReadFileReply.Builder reply =
                ReadFileReply.newBuilder().setAttributes(attributes(inode)).setEnd(true);
        try (ContentsView view = machine.view()) {
            reply.setRollback(view.timeline().rollback());
            view.versionedExtents(inode, offset, piece -> {
                reply.addExtents(piece).setEnd(reply.getExtentsCount() < PAGE_EXTENTS);
                return reply.getEnd();
            });
        }
        reply.getExtentsList().stream()
                .filter(piece -> piece.getExtent().hasChunk())
                .forEach(piece -> reply.addChunks(ChunkInfo.newBuilder()
                        .setId(piece.getExtent().getChunk().getChunkId())));
        return reply.build();
    }

    @Override
    public long lastChange(ChangePosition since) {
        return query(view -> view.lastChange(since.getIndex()));
    }

    @Override
    public void confirm(ChangePosition position) {
        // Nobody waits for it.
    }

    @Override
    public ByteString read(ChunkInfo chunk, int offset, int length, List<NodeAddress> nodes) {
        byte[] bytes = chunks.get(chunk.getId());
        if (bytes == null) {
            throw new FsException(Errno.ENOENT);
        }
        return ByteString.copyFrom(bytes, offset, length);
    }

    @Override
    public FileAttributes attributes(InodeId inode) {
        try (ContentsView view = machine.view()) {
            return view.attributes(inode);
        }
    }

    @Override
    public List<FileAttributes> files(long after, int limit) {
        List<FileAttributes> files = new ArrayList<>();
        try (ContentsView view = machine.view()) {
            view.files(after, file -> {
                files.add(file);
                return files.size() < limit;
            });
        }
        return files;
    }

    @Override
    public long lostChunks() {
        return query(lost::count);
    }

    @Override
    public boolean hasLostChunks(InodeId inode) {
        return query(view -> lost.affect(view, inode));
    }

    @Override
    public AllocateReply allocate(int bytes, DiskPolicy disks) {
        allocations.add(disks);
        return AllocateReply.newBuilder()
                .setChunkSizeBytes(CHUNK_BYTES)
                .addPlacements(Placement.newBuilder().setChunkId(nextChunk++))
                .build();
    }

    @Override
    public ChunkInfo write(Placement placement, byte[] bytes) {
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new FsException(Errno.EAGAIN);
        }
        chunks.put(placement.getChunkId(), bytes);
        return Machine.chunk(placement.getChunkId(), bytes.length, 1, 2);
    }

    @Override
    public void commit(ContentsCommand command) {
        Refusals.check(machine.run(command).getRefusal());
    }
}
