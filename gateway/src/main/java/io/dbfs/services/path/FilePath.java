package io.dbfs.services.path;

import com.google.protobuf.ByteString;
import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.text.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An absolute path: the names from the root on. Empty: the root itself.
 *
 * @param anchor if present, only the last name is looked up, in the anchor's directory
 */
public record FilePath(List<Name> names, Optional<Anchor> anchor) {
    /** PATH_MAX without its NUL. */
    public static final int BYTES_MAX = AbsolutePaths.BYTES_MAX;

    public FilePath {
        names = List.copyOf(names);
    }

    public FilePath(List<Name> names) {
        this(names, Optional.empty());
    }

    /**
     * The directory that holds the last name of a path.
     *
     * @param requested the path as the client sent it, which may be only the name
     */
    public record Anchor(InodeId directory, ByteString requested) {}

    /** Parses the fields {@code path} and {@code parent} of a request; fails as {@link #parse(ByteString)}. */
    public static FilePath parse(ByteString path, long parent) {
        if (parent == 0) {
            return parse(path);
        }
        ByteString slash = ByteString.copyFromUtf8("/");
        if (SnapshotInodeNumbers.contains(parent)) {
            if (!path.startsWith(slash)) {
                throw new FsException(
                        Errno.ENAMETOOLONG,
                        "a file in a snapshot must be addressed by its full path, of at most " + BYTES_MAX + " bytes");
            }
            return parse(path);
        }
        FilePath parsed = parse(path.startsWith(slash) ? path : slash.concat(path));
        if (parsed.isRoot() || parent < 0) {
            throw new FsException(
                    Errno.EINVAL,
                    "parent: " + Long.toUnsignedString(parent)
                            + " (expected: an inode, and a path that ends with a name)");
        }
        return new FilePath(parsed.names, Optional.of(new Anchor(new InodeId(parent), path)));
    }

    /**
     * Parses a path. Repeated and final slashes do not count.
     *
     * @throws FsException EINVAL if it is relative, or has "." , ".." or a NUL; ENAMETOOLONG
     */
    public static FilePath parse(ByteString path) {
        return new FilePath(AbsolutePaths.names(path));
    }

    /** Whether this is the root directory, which has no name. */
    public boolean isRoot() {
        return names.isEmpty();
    }

    /** The last name; the path must not be the root. */
    public Name last() {
        return names.get(names.size() - 1);
    }

    /** The path of the directory that holds the last name. */
    public FilePath parent() {
        return new FilePath(names.subList(0, names.size() - 1));
    }

    /** The path of an entry of this directory. */
    public FilePath resolve(Name name) {
        List<Name> longer = new ArrayList<>(names);
        longer.add(name);
        return new FilePath(longer);
    }

    /** The path of something below this directory. */
    public FilePath resolve(List<Name> below) {
        List<Name> longer = new ArrayList<>(names);
        longer.addAll(below);
        return new FilePath(longer);
    }

    /** The path's bytes. */
    public ByteString toBytes() {
        if (anchor.isPresent()) {
            return anchor.get().requested();
        }
        if (names.isEmpty()) {
            return ByteString.copyFromUtf8("/");
        }
        ByteString.Output out = ByteString.newOutput();
        for (Name name : names) {
            out.write('/');
            byte[] bytes = name.toBytes();
            out.write(bytes, 0, bytes.length);
        }
        return out.toByteString();
    }

    /** Formats the path for messages. */
    @Override
    public String toString() {
        return Quoting.name(toBytes());
    }
}
