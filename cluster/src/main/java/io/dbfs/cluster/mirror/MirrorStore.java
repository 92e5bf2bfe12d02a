package io.dbfs.cluster.mirror;

import io.dbfs.common.InodeId;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Placement;
import java.util.List;

/** The cluster that receives the copies. Methods block for a bounded time and fail with an FsException. */
public interface MirrorStore {
    /** A file's attributes here. */
    FileAttributes attributes(InodeId inode);

    /** Attributes of up to {@code limit} files with inode ids above {@code after}, in order. */
    List<FileAttributes> files(long after, int limit);

    /** Returns the number of chunks without an intact replica. */
    long lostChunks();

    /** Whether a file refers to a chunk without an intact replica. */
    boolean hasLostChunks(InodeId inode);

    /** Places for chunks of up to {@code bytes}; at least one. */
    AllocateReply allocate(int bytes, DiskPolicy disks);

    /** Stores a chunk durably. */
    ChunkInfo write(Placement placement, byte[] bytes);

    /** Applies a command to the cluster's state. */
    void commit(ContentsCommand command);

    /** Returns the cluster's feature level. */
    int featureLevel();
}
