package io.dbfs.natives;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;

/**
 * The attributes of a local file.
 *
 * @param typeAndMode st_mode
 * @param identity identifies the file on this host
 */
public record LocalStatus(int typeAndMode, int uid, int gid, long sizeBytes, Instant modified, Identity identity) {
    static final int STATX_BYTES = 256;

    private static final int TYPE_BITS = 0170000;

    /** A device and an inode number. */
    public record Identity(long device, long inode) {}

    /** Parses a struct statx, which has the same layout on all architectures. */
    static LocalStatus parse(byte[] statx) {
        ByteBuffer fields = ByteBuffer.wrap(statx).order(ByteOrder.nativeOrder());
        return new LocalStatus(
                Short.toUnsignedInt(fields.getShort(28)),
                fields.getInt(20),
                fields.getInt(24),
                fields.getLong(40),
                Instant.ofEpochSecond(fields.getLong(112), fields.getInt(120)),
                new Identity(fields.getLong(136), fields.getLong(32)));
    }

    /** Returns the twelve permission bits. */
    public int mode() {
        return typeAndMode & ~TYPE_BITS;
    }

    public boolean isRegular() {
        return (typeAndMode & TYPE_BITS) == 0100000;
    }

    public boolean isDirectory() {
        return (typeAndMode & TYPE_BITS) == 0040000;
    }

    public boolean isLink() {
        return (typeAndMode & TYPE_BITS) == 0120000;
    }
}
