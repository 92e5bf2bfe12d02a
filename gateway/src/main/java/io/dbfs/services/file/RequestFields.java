package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FileSize;
import io.dbfs.common.FsException;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.UploadHeader;
import java.util.Map;

/**
 * Validates the numbers and lists of requests before any work is done. Protobuf's unsigned values from 2^63 on are negative in Java.
 * Paths are validated when they are parsed, and destinations by {@link Messages}.
 */
public final class RequestFields {
    /** Each tag of a request is a separate change of the namespace. */
    private static final int TAGS_MAX = 1000;

    /** Clients may pass a whole {@code st_mode}; its file type is ignored. */
    private static final int MODE_MAX = 0177777;

    private RequestFields() {}

    /** Validates a download. Its range may extend beyond the end of the file. */
    public static void check(DownloadRequest request) {
        requireSigned("offset", request.getOffset());
        requireSigned("length", request.getLength());
    }

    public static void check(UploadHeader header) {
        requireSigned("offset", header.getOffset());
    }

    public static void check(UpdateRequest request) {
        requireWithinFile(
                "offset",
                request.getWrite().getOffset(),
                request.getWrite().getData().size());
        requireWithinFile("truncate", request.getTruncate(), 0);
        if (Integer.compareUnsigned(request.getMode(), MODE_MAX) > 0) {
            throw new FsException(
                    Errno.EINVAL, "mode: 0" + Integer.toOctalString(request.getMode()) + " (expected: <= 07777)");
        }
        check(request.getTags().getTagsMap());
    }

    private static void check(Map<String, ByteString> tags) {
        if (tags.size() > TAGS_MAX) {
            throw new FsException(
                    Errno.E2BIG, "tags: " + tags.size() + " (expected: <= " + TAGS_MAX + " in one request)");
        }
    }

    /** Fails with EINVAL or EFBIG unless a file can have {@code bytes} more bytes after a position. */
    static void requireWithinFile(String field, long position, int bytes) {
        requireSigned(field, position);
        long max = FileSize.BYTES_MAX - bytes;
        if (position > max) {
            throw new FsException(
                    Errno.EFBIG,
                    field + ": " + position + " (expected: <= " + max + ", because a file has at most 16 TiB)");
        }
    }

    private static void requireSigned(String field, long value) {
        if (value < 0) {
            throw new FsException(
                    Errno.EINVAL,
                    field + ": " + Long.toUnsignedString(value) + " (expected: <= " + Long.MAX_VALUE + ")");
        }
    }
}
