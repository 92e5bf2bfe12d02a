package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.proto.Inode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data that the index stores for an inode.
 *
 * @param names all its names; an inode without names is not found
 * @param tags the extended attributes user.tag.*, without that prefix
 * @param contents the size and times of a regular file, once its cluster has reported them
 */
public record IndexedInode(
        Inode inode, List<NamedInode> names, Map<ByteString, ByteString> tags, Optional<Contents> contents) {
    public IndexedInode {
        names = List.copyOf(names);
        tags = Map.copyOf(tags);
    }

    /** Returns a copy with the size and times that the cluster has reported. */
    public IndexedInode with(Optional<Contents> newer) {
        return new IndexedInode(inode, names, tags, newer);
    }

    /** Size in bytes, and times in nanoseconds since the epoch. */
    public record Contents(long size, long mtimeNanos, long ctimeNanos) {}
}
