package io.dbfs.s3.store;

import com.google.common.base.Splitter;
import com.google.common.base.Utf8;
import io.dbfs.common.Name;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.util.ArrayList;
import java.util.List;

/**
 * A key that can be a path below a bucket.
 *
 * @param names at least one
 */
public record ObjectKey(String text, List<Name> names) {
    static final int BYTES_MAX = 1024;

    /** Parses a key. Parts that are empty, "." or ".." are refused instead of normalized, because two keys must not name one file. */
    public static ObjectKey parse(String text) {
        if (Utf8.encodedLength(text) > BYTES_MAX) {
            throw new S3Exception(S3Error.KEY_TOO_LONG_ERROR, "the key is longer than " + BYTES_MAX + " bytes");
        }
        List<Name> names = new ArrayList<>();
        for (String part : Splitter.on('/').split(text.endsWith("/") ? text.substring(0, text.length() - 1) : text)) {
            if (Utf8.encodedLength(part) > Name.MAX_BYTES) {
                throw new S3Exception(
                        S3Error.KEY_TOO_LONG_ERROR, "a part of the key is longer than " + Name.MAX_BYTES + " bytes");
            }
            if (!isName(part)) {
                throw new S3Exception(
                        S3Error.INVALID_ARGUMENT,
                        "a key is a path, so its parts must not be empty, '.' or '..', or contain NUL");
            }
            names.add(Name.of(part));
        }
        return new ObjectKey(text, List.copyOf(names));
    }

    /** Whether the text between two slashes can be the name of a file. */
    static boolean isName(String part) {
        return !part.isEmpty()
                && !part.equals(".")
                && !part.equals("..")
                && part.indexOf(0) < 0
                && Utf8.encodedLength(part) <= Name.MAX_BYTES;
    }

    /** A key that ends with a slash names a directory. */
    public boolean isDirectory() {
        return text.endsWith("/");
    }

    Name last() {
        return names.get(names.size() - 1);
    }
}
