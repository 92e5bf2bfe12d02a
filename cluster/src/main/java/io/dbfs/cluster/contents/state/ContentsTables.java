package io.dbfs.cluster.contents.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.Table;
import io.dbfs.machine.history.History;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileLocksRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.MirrorRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.RetainedFile;

/** The tables of the contents' state. */
public final class ContentsTables {
    private static final KeyCodec<Long> ID = KeyCodec.ofLong(id -> id, id -> id);
    private static final KeyCodec<Integer> NODE = KeyCodec.ofInt(id -> id, id -> id);
    private static final KeyCodec<InodeId> INODE = KeyCodec.ofLong(InodeId::value, InodeId::new);
    private static final KeyCodec<ChunkId> CHUNK = KeyCodec.ofLong(ChunkId::value, ChunkId::new);
    private static final KeyCodec<ExtentKey> EXTENT =
            KeyCodec.ofLongs(ExtentKey::inode, ExtentKey::end, ExtentKey::new);
    private static final KeyCodec<NodeChunk> NODE_CHUNK =
            KeyCodec.of(NODE, NodeChunk::node, CHUNK, NodeChunk::chunk, NodeChunk::new);
    private static final KeyCodec<RankedChunk> RANKED_CHUNK = KeyCodec.of(
            KeyCodec.<Integer>ofByte(rank -> rank, rank -> rank),
            RankedChunk::rank,
            CHUNK,
            RankedChunk::chunk,
            RankedChunk::new);
    private static final KeyCodec<Owner> OWNER = KeyCodec.ofLongs(Owner::holder, Owner::id, Owner::new);

    /** Settings and counters. */
    public static final Singleton<ContentsRecord> CLUSTER = new Singleton<>(1, Codec.of(ContentsRecord.parser()));

    public static final Table<Integer, NodeRecord> NODES = new Table<>(2, NODE, Codec.of(NodeRecord.parser()));
    public static final Table<InodeId, FileRecord> FILES = new Table<>(3, INODE, Codec.of(FileRecord.parser()));
    public static final Table<ExtentKey, ExtentRecord> EXTENTS =
            new Table<>(4, EXTENT, Codec.of(ExtentRecord.parser()));
    public static final Table<ChunkId, ChunkRecord> CHUNKS = new Table<>(5, CHUNK, Codec.of(ChunkRecord.parser()));
    /** The chunk of each shard. */
    static final Table<ChunkId, Long> SHARDS = new Table<>(47, CHUNK, Codec.LONG);

    /** The replicas and shards on a node. */
    public static final KeySet<NodeChunk> ON_NODE = new KeySet<>(6, NODE_CHUNK);
    /** Under-replicated chunks, sorted by urgency. */
    static final KeySet<BelowCopies> BELOW_COPIES = new KeySet<>(
            7,
            KeyCodec.of(
                    KeyCodec.<Integer>ofByte(copies -> copies, copies -> copies),
                    BelowCopies::copies,
                    CHUNK,
                    BelowCopies::chunk,
                    BelowCopies::new));
    /** Files with many inline extents, to be compacted. */
    public static final KeySet<InodeId> CROWDED = new KeySet<>(8, INODE);
    /** Dropped files with extents still to be released. */
    public static final KeySet<InodeId> RELEASING = new KeySet<>(9, INODE);
    /** Chunks a node is to delete. */
    public static final KeySet<NodeChunk> DROPS = new KeySet<>(10, NODE_CHUNK);
    /** Chunks of which few bytes are live, below feature level 2. */
    static final KeySet<ChunkId> SPARSE = new KeySet<>(11, CHUNK);
    /** Files that refer to a chunk without owning it, with how many of its live bytes each refers to. */
    public static final Table<Sharer, Long> SHARERS =
            new Table<>(12, KeyCodec.of(CHUNK, Sharer::chunk, ID, Sharer::inode, Sharer::new), Codec.LONG);
    /** The data of inline extents that is stored separately, see {@link InlineBytes}. */
    public static final Table<ExtentKey, ByteString> INLINE_BYTES = new Table<>(13, EXTENT, Codec.BYTES);
    /** Chunks with enough replicas on too few hosts. */
    static final KeySet<ChunkId> MISPLACED = new KeySet<>(20, CHUNK);
    /** Abandoned chunks at or above the low watermark. */
    public static final KeySet<ChunkId> ABANDONED = new KeySet<>(21, CHUNK);

    /** The copy progress of a mirror. */
    public static final Singleton<MirrorRecord> MIRROR = new Singleton<>(22, Codec.of(MirrorRecord.parser()));

    /** Versions of files that the other cluster of a mirror pair lacked, by their internal inode ID. */
    public static final Table<InodeId, RetainedFile> RETAINED = new Table<>(60, INODE, Codec.of(RetainedFile.parser()));

    /** Files with inline data that belongs in a pack. */
    public static final KeySet<InodeId> PACKABLE = new KeySet<>(23, INODE);

    /** Chunks other than packs that are worth compacting, the sparsest first. */
    static final KeySet<RankedChunk> WASTEFUL_CHUNKS = new KeySet<>(24, RANKED_CHUNK);

    /** Packs that are worth rewriting, the sparsest first. */
    static final KeySet<RankedChunk> WASTEFUL_PACKS = new KeySet<>(25, RANKED_CHUNK);

    /** Chunks that need more replicas because their target was raised. */
    static final KeySet<ChunkId> GROWING = new KeySet<>(45, CHUNK);
    /** Files with a new storage class, each with the offset up to which its extents have it. */
    static final Table<InodeId, Long> RECLASSIFYING = new Table<>(46, INODE, Codec.LONG);

    public static final Table<InodeId, FileLocksRecord> LOCKS =
            new Table<>(30, INODE, Codec.of(FileLocksRecord.parser()));
    /** Leases of the mounts with locks, by holder. */
    public static final Table<Long, LockHolderRecord> LOCK_HOLDERS =
            new Table<>(31, ID, Codec.of(LockHolderRecord.parser()));
    /** Files in which a holder has locks or queued requests. */
    public static final KeySet<HolderFile> LOCKED_BY =
            new KeySet<>(32, KeyCodec.ofLongs(HolderFile::holder, HolderFile::inode, HolderFile::new));
    /** Files in which an owner waits for fcntl locks. */
    public static final KeySet<LockWait> LOCK_WAITS =
            new KeySet<>(33, KeyCodec.of(OWNER, LockWait::owner, ID, LockWait::inode, LockWait::new));

    /** The history of the tables that snapshots include. Chunk records are always read from the live state. */
    public static final History HISTORY =
            new History(key -> FILES.owns(key) || EXTENTS.owns(key) || INLINE_BYTES.owns(key));

    private ContentsTables() {}

    /** An extent, keyed by its end: the first key after a position is then the first extent that reaches beyond it. */
    public record ExtentKey(long inode, long end) {
        /** Before all extents of a file. */
        public static ExtentKey first(InodeId inode) {
            return new ExtentKey(inode.value(), 0);
        }

        /** Before all extents of a file that reach beyond a position. */
        static ExtentKey beyond(InodeId inode, long position) {
            return new ExtentKey(inode.value(), position + 1);
        }
    }

    /** A chunk on a node. */
    public record NodeChunk(int node, ChunkId chunk) {
        /** Before all chunks of a node. */
        public static NodeChunk first(int node) {
            return new NodeChunk(node, new ChunkId(0));
        }
    }

    /** A chunk with this many replicas, at most 255. */
    public record BelowCopies(int copies, ChunkId chunk) {}

    /** A chunk with the {@code waste_rank} of its record. */
    public record RankedChunk(int rank, ChunkId chunk) {
        /** Before all chunks. */
        public static final RankedChunk FIRST = new RankedChunk(0, new ChunkId(0));

        /** The position that follows this one. */
        public RankedChunk next() {
            return new RankedChunk(rank, new ChunkId(chunk.value() + 1));
        }
    }

    /** A file that refers to a chunk; 0: before all of them. */
    public record Sharer(ChunkId chunk, long inode) {}

    /** A file in which a mount has locks; 0: before all of them. */
    public record HolderFile(long holder, long inode) {}

    /** A file in which an owner waits; 0: before all of them. */
    public record LockWait(Owner owner, long inode) {}
}
