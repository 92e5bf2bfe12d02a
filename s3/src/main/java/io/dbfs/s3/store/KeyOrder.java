package io.dbfs.s3.store;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.common.fs.ObjectAccess.SortedEntry;
import java.util.Comparator;

/** The order of listings, which is that of the keys' bytes in UTF-8. */
final class KeyOrder {
    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private static final ByteString SLASH = ByteString.copyFromUtf8("/");
    private static final ByteString LOWEST = ByteString.copyFrom(new byte[] {0});
    /** No text in UTF-8 contains this byte. */
    private static final ByteString HIGHEST = ByteString.copyFrom(new byte[] {-1});

    private KeyOrder() {}

    /** Returns the key of an entry within its directory. */
    static ByteString keyOf(SortedEntry entry) {
        ByteString name = UnsafeByteOperations.unsafeWrap(entry.name().toBytes());
        return UserTree.isDirectory(entry.attributes()) ? name.concat(SLASH) : name;
    }

    /** Returns the first position after a key. */
    static ByteString after(ByteString key) {
        return key.concat(LOWEST);
    }

    /** Returns a position after all keys with a prefix. */
    static ByteString afterAll(ByteString prefix) {
        return prefix.concat(HIGHEST);
    }

    static boolean isBefore(ByteString first, ByteString second) {
        return ORDER.compare(first, second) < 0;
    }

    static ByteString later(ByteString first, ByteString second) {
        return isBefore(first, second) ? second : first;
    }

    /** Returns the part of a position that concerns the entries of the directory with this key. */
    static ByteString within(ByteString directory, ByteString position) {
        if (!position.startsWith(directory)) {
            return ByteString.EMPTY;
        }
        ByteString rest = position.substring(directory.size());
        int slash = Bytes.indexOf(rest.toByteArray(), (byte) '/');
        return slash < 0 ? rest : rest.substring(0, slash + 1);
    }
}
