package io.dbfs.client.contents;

import java.nio.ByteBuffer;

/** Source of zeros for holes. */
final class Zeros {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 << 10).asReadOnlyBuffer();

    private Zeros() {}

    /** Fills the remainder of {@code target} with zeros. */
    static void fill(ByteBuffer target) {
        while (target.hasRemaining()) {
            int count = Math.min(target.remaining(), ZEROS.capacity());
            target.put(target.position(), ZEROS, 0, count);
            target.position(target.position() + count);
        }
    }
}
