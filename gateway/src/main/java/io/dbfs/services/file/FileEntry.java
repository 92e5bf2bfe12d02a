package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.services.path.FilePath;
import java.util.Map;

/**
 * A file, directory or link as the services describe it.
 *
 * @param target of a symbolic link; otherwise empty
 * @param tags without their prefix; empty in listings
 * @param cursor the position after this entry in a listing of one directory; otherwise 0
 */
public record FileEntry(
        FilePath path, Attributes attributes, ByteString target, Map<String, ByteString> tags, long cursor) {
    public FileEntry {
        tags = Map.copyOf(tags);
    }

    public FileEntry(FilePath path, Attributes attributes, ByteString target, Map<String, ByteString> tags) {
        this(path, attributes, target, tags, 0);
    }

    /** Returns the bytes of the path and the target, which are the parts of a listed entry that vary in size. */
    long variableBytes() {
        return target.size()
                + path.names().stream().mapToLong(name -> name.length() + 1L).sum();
    }
}
