package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.history.HistorySweep;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.StorageClass;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state as one command reads and changes it, in records. Each command has its own; not thread-safe. */
public final class ContentsState {
    private final Transaction changes;
    private final ChunkLedger chunks;
    private final Map<Integer, Optional<NodeRecord>> nodes = new HashMap<>();
    private ContentsRecord before = ContentsRecord.getDefaultInstance();
    /** Loaded on demand: most commands on a file do not need it. */
    private ContentsRecord.@Nullable Builder cluster;

    private StorageClass writerClass = StorageClass.getDefaultInstance();

    public ContentsState(Transaction changes) {
        this.changes = changes;
        chunks = new ChunkLedger(this);
    }

    public Transaction changes() {
        return changes;
    }

    public ChunkLedger chunks() {
        return chunks;
    }

    /**
     * Settings and counters, for reading and editing. A client's operation reads only settings, and changes counters only by
     * differences: its outcome is then the same wherever it is decided.
     */
    public ContentsRecord.Builder cluster() {
        if (cluster == null) {
            before = ContentsTables.CLUSTER.get(changes).orElse(before);
            cluster = before.toBuilder();
        }
        return cluster;
    }

    public Optional<FileRecord> file(InodeId inode) {
        return ContentsTables.FILES.get(changes, inode);
    }

    /** Whether storage classes are in effect. */
    public boolean knowsClasses() {
        return changes.at().level() >= FeatureLevel.RELEASE_0_3;
    }

    /** Returns the class for which the command's new chunks were placed. */
    public StorageClass writerClass() {
        return writerClass;
    }

    /** Sets {@link #writerClass}; EINVAL if it is out of range. Below feature level 2 it is ignored, as earlier releases do. */
    public void setWriterClass(StorageClass storage) {
        if (knowsClasses()) {
            StorageClass known =
                    changes.at().level() >= FeatureLevel.RELEASE_0_4 ? storage : StorageClass.getDefaultInstance();
            writerClass = StorageClasses.withErasure(
                    StorageClasses.of(storage.getReplicas(), known.getDisks()), known.getErasure());
        }
    }

    /** Whether the lists of files to pack and of wasteful chunks are maintained. */
    boolean indexesSpace() {
        return changes.at().level() >= FeatureLevel.RELEASE_0_3;
    }

    /** Writes a file's record and updates the queues of files to compact and to pack. */
    public void putFile(FileRecord file) {
        InodeId inode = new InodeId(file.getAttributes().getInode());
        boolean packable = indexesSpace() && ContentsLimits.packable(file);
        if (packable == file.getPackable()) {
            ContentsTables.FILES.put(changes, inode, file);
        } else {
            ContentsTables.FILES.put(
                    changes, inode, file.toBuilder().setPackable(packable).build());
            if (packable) {
                ContentsTables.PACKABLE.add(changes, inode);
            } else {
                ContentsTables.PACKABLE.remove(changes, inode);
            }
        }
        boolean was = ContentsTables.CROWDED.contains(changes, inode);
        boolean is = ContentsLimits.crowded(file);
        if (is && !was) {
            ContentsTables.CROWDED.add(changes, inode);
        } else if (was && !is) {
            ContentsTables.CROWDED.remove(changes, inode);
        }
    }

    public Optional<NodeRecord> node(int id) {
        return nodes.computeIfAbsent(id, key -> ContentsTables.NODES.get(changes, key));
    }

    public void putNode(NodeRecord node) {
        nodes.put(node.getNodeId(), Optional.of(node));
        ContentsTables.NODES.put(changes, node.getNodeId(), node);
    }

    public void removeNode(int id) {
        nodes.put(id, Optional.empty());
        ContentsTables.NODES.delete(changes, id);
        ContentsTables.DROPS.removeAll(changes, NodeChunk.first(id), 1);
    }

    /** Whether replicas on this node count. */
    boolean keepsCopies(int node) {
        return node(node)
                .filter(record -> record.getState() == NodeState.ACTIVE)
                .isPresent();
    }

    /** The node with this name. */
    @Nullable
    public NodeRecord nodeNamed(String name) {
        NodeRecord[] found = new NodeRecord[1];
        ContentsTables.NODES.scan(changes, (id, node) -> {
            if (node.getName().equals(name)) {
                found[0] = node;
            }
            return found[0] == null;
        });
        return found[0];
    }

    /**
     * Saves the replaced records that snapshots still need. This must precede {@link #flush}, which releases the chunks that nothing
     * refers to.
     */
    public void preserve() {
        ContentsTables.HISTORY.preserve(changes, this::countPastBytes);
    }

    /** Removes the next records of deleted snapshots. */
    public void sweepHistory() {
        HistorySweep.run(changes, this::countPastBytes);
    }

    private void countPastBytes(byte[] key, byte[] value, int change) {
        ContentsTables.EXTENTS
                .valueOf(key, value)
                .filter(piece -> piece.getExtent().hasChunk())
                .ifPresent(piece -> chunks.addPast(
                        new ChunkId(piece.getExtent().getChunk().getChunkId()),
                        piece.getStorageClass(),
                        change * Integer.toUnsignedLong(piece.getExtent().getLength())));
    }

    /** Writes the changed records to the transaction. */
    public void flush() {
        chunks.flush();
        if (cluster != null) {
            ContentsRecord after = cluster.build();
            if (!after.equals(before)) {
                ContentsTables.CLUSTER.put(changes, after);
            }
        }
    }
}
