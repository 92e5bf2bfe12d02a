package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.proto.Inode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the index stores of an inode.
 *
 * @param names all of them; none: it is not found
 * @param tags xattrs user.tag.*, without that prefix
 * @param contents of a regular file; empty if its cluster has not said yet
 */
public record IndexedInode(
        Inode inode, List<NamedInode> names, Map<ByteString, ByteString> tags, Optional<Contents> contents) {
    public IndexedInode {
        names = List.copyOf(names);
        tags = Map.copyOf(tags);
    }

    /** The same with what its cluster has said. */
    public IndexedInode with(Optional<Contents> newer) {
        return new IndexedInode(inode, names, tags, newer);
    }

    /** Size in bytes, and times in nanoseconds since the epoch. */
    public record Contents(long size, long mtimeNanos, long ctimeNanos) {}
}
