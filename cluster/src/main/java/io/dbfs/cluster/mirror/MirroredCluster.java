package io.dbfs.cluster.mirror;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.ReadFileReply;
import java.util.List;

/** The cluster whose files are copied. Methods block for a bounded time and fail with an FsException. */
public interface MirroredCluster {
    /** Attributes of files with inode ids above {@code after}, in order. */
    ListFilesReply files(long after);

    /**
     * Confirms that the cluster is the source, and returns the end of its change log. Releases before 0.4 return the default instance.
     *
     * @param copying whether the version that {@link #file} has last returned is still needed
     */
    ChangePosition probe(boolean copying);

    /** Whether the namespace confirms that a file was deleted. */
    boolean isDeleted(InodeId inode);

    /** Returns a file's extents that end after {@code offset}, in order. */
    ReadFileReply file(InodeId inode, long offset);

    /** Returns the log index of the last change after this position, or the position's index if there is none. */
    long lastChange(ChangePosition since);

    /** Reports to the cluster that all changes before this position of its log are copied. */
    void confirm(ChangePosition position);

    /** A part of a chunk, from one of {@code nodes}. */
    ByteString read(ChunkInfo chunk, int offset, int length, List<NodeAddress> nodes);
}
