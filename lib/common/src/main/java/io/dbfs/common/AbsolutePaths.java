package io.dbfs.common;

import com.google.protobuf.ByteString;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import java.util.ArrayList;
import java.util.List;

/** Splits absolute paths into names. */
public final class AbsolutePaths {
    /** PATH_MAX without its NUL. */
    public static final int BYTES_MAX = 4095;

    private AbsolutePaths() {}

    /**
     * Parses a path. Repeated and final slashes do not count.
     *
     * @throws FsException EINVAL if it is relative, or has "." , ".." or a NUL; ENAMETOOLONG
     */
    public static List<Name> names(ByteString path) {
        if (path.isEmpty() || path.byteAt(0) != '/') {
            throw new FsException(
                    Errno.EINVAL,
                    "path: '" + Quoting.line(ByteText.decode(path)) + "' (expected: a path that begins with /)");
        }
        if (path.size() > BYTES_MAX) {
            throw new FsException(
                    Errno.ENAMETOOLONG, "path of " + path.size() + " bytes (expected: <= " + BYTES_MAX + ")");
        }
        for (int at = 0; at < path.size(); at++) {
            if (path.byteAt(at) == 0) {
                throw new FsException(Errno.EINVAL, "path: byte 0x00 at offset " + at + " (expected: any other byte)");
            }
        }
        List<Name> names = new ArrayList<>();
        int start = 1;
        for (int end = 1; end <= path.size(); end++) {
            if (end == path.size() || path.byteAt(end) == '/') {
                if (end > start) {
                    names.add(Name.of(path.substring(start, end).toByteArray()));
                }
                start = end + 1;
            }
        }
        return names;
    }
}
