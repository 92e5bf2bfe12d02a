package io.dbfs.client.operations;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;

/**
 * A request of fallocate(2), with the mode bits of {@code linux/falloc.h}.
 *
 * @param zeroes the range becomes a hole
 * @param keepsSize the file is not extended
 * @param end end of the range
 */
record Allocation(boolean zeroes, boolean keepsSize, long end) {
    private static final int FALLOC_FL_KEEP_SIZE = 0x01;
    private static final int FALLOC_FL_PUNCH_HOLE = 0x02;
    private static final int FALLOC_FL_ZERO_RANGE = 0x10;
    /** The clusters' maximum file size, like s_maxbytes in Linux. */
    private static final long FILE_SIZE_BYTES_MAX = 1L << 44;

    /**
     * Parses the arguments of fallocate(2).
     *
     * @throws FsException EOPNOTSUPP for unsupported modes (collapsing, inserting, unsharing, and punching without
     *     FALLOC_FL_KEEP_SIZE), EINVAL for an invalid range, EFBIG if it ends beyond the maximum file size
     */
    static Allocation of(int mode, long offset, long length) {
        boolean keepsSize = (mode & FALLOC_FL_KEEP_SIZE) != 0;
        int rest = mode & ~FALLOC_FL_KEEP_SIZE;
        boolean supported = rest == 0 || rest == FALLOC_FL_ZERO_RANGE || (rest == FALLOC_FL_PUNCH_HOLE && keepsSize);
        if (!supported) {
            throw new FsException(Errno.EOPNOTSUPP, "fallocate mode " + mode);
        }
        if (offset < 0 || length <= 0) {
            throw new FsException(Errno.EINVAL, "fallocate range " + offset + "+" + length);
        }
        if (length > FILE_SIZE_BYTES_MAX || offset > FILE_SIZE_BYTES_MAX - length) {
            throw new FsException(Errno.EFBIG, "fallocate range " + offset + "+" + length);
        }
        return new Allocation(rest != 0, keepsSize, offset + length);
    }

    /** Whether later writes to the range need space that must be free now. */
    boolean reserves() {
        return !zeroes;
    }
}
