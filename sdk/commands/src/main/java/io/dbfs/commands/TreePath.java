package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.text.Quoting;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.path.FilePath;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The path of a file in a traversal. It shares its directories with other paths, so a deep tree needs memory for each name only once. */
public final class TreePath {
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");

    private final @Nullable TreePath parent;
    private final ByteString name;
    private final long parentInode;
    private final long length;

    private TreePath(@Nullable TreePath parent, ByteString name, long parentInode) {
        this.parent = parent;
        this.name = name;
        this.parentInode = parentInode;
        this.length = parent == null ? name.size() : parent.length + 1 + name.size();
    }

    /** Returns the path at which a traversal starts. */
    public static TreePath of(ByteString path) {
        return new TreePath(null, path, 0);
    }

    /** Returns the path of an entry of this directory; {@code inode} is that of the directory in DBFS, or 0 for a local one. */
    TreePath child(ByteString entry, long inode) {
        return new TreePath(this, entry, inode);
    }

    /** Returns the last name, or the whole path at the start of a traversal. */
    public ByteString name() {
        return name;
    }

    /** Returns the address of the file for a gateway. */
    FileLocation location() {
        return new FileLocation(length <= FilePath.BYTES_MAX ? toBytes() : name, parentInode);
    }

    public ByteString toBytes() {
        Deque<ByteString> parts = new ArrayDeque<>();
        for (TreePath path = this; path != null; path = path.parent) {
            parts.push(path.name);
            if (path.parent != null && !path.parent.name.endsWith(SLASH)) {
                parts.push(SLASH);
            }
        }
        return ByteString.copyFrom(parts);
    }

    /** Returns the quoted path for messages. */
    @Override
    public String toString() {
        return Quoting.name(toBytes());
    }
}
