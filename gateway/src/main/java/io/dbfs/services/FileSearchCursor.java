package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.FindRequest;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;

/**
 * Where a page of a search ends, as one word for clients to keep. Its first letter is the version; then come, in Base64, a checksum of the
 * search that it belongs to and the index's position.
 */
final class FileSearchCursor {
    private static final String VERSION = "S";
    private static final int SHOWN_MAX = 40;

    private FileSearchCursor() {}

    /** @param search conditions and order alone */
    static String format(FindRequest search, ByteString position) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + position.size());
        bytes.putInt(checksum(search)).put(position.asReadOnlyByteBuffer());
        return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /**
     * The index's position.
     *
     * @param search as in {@link #format}
     * @throws FsException EINVAL if it is no cursor, or that of another search
     */
    static ByteString parse(FindRequest search, String text) {
        try {
            if (!text.startsWith(VERSION)) {
                throw new IllegalArgumentException("version");
            }
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(1)));
            if (bytes.remaining() <= Integer.BYTES || bytes.getInt() != checksum(search)) {
                throw new IllegalArgumentException("of another search");
            }
            return ByteString.copyFrom(bytes);
        } catch (IllegalArgumentException e) {
            String shown = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
            throw new FsException(
                    Errno.EINVAL,
                    "cursor: '" + shown
                            + "' (expected: `next` of a reply to a search with the same conditions and order)");
        }
    }

    private static int checksum(FindRequest search) {
        CRC32 checksum = new CRC32();
        checksum.update(search.toByteArray());
        return (int) checksum.getValue();
    }
}
