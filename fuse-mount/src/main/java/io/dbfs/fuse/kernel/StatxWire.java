package io.dbfs.fuse.kernel;

import io.dbfs.common.Attributes;

/** {@code struct fuse_statx}: attributes with the birth time, which {@code fuse_attr} lacks. */
final class StatxWire {
    /** Selects all fields of stat(2). */
    private static final int STATX_BASIC_STATS = 0x7ff;

    private static final int STATX_BTIME = 0x800;
    private static final int MAJOR_MASK = 0xfff;
    private static final int MINOR_LOW_MASK = 0xff;
    private static final int MINOR_HIGH_MASK = 0xfff00;
    private static final int MAJOR_SHIFT = 8;
    private static final int MINOR_SHIFT = 12;
    private static final int SPARE_BYTES = 14 * Long.BYTES;

    private StatxWire() {}

    static Reply put(Reply reply, Attributes attributes) {
        reply.u32(STATX_BASIC_STATS | (attributes.birthNanos() == 0 ? 0 : STATX_BTIME))
                .u32(AttributesWire.PREFERRED_IO_BYTES)
                .u64(0)
                .u32(attributes.linkCount())
                .u32(attributes.uid())
                .u32(attributes.gid())
                .u16(attributes.type().formatBits() | attributes.mode())
                .u16(0)
                .u64(attributes.inode().value())
                .u64(attributes.sizeBytes())
                .u64(AttributesWire.blocks(attributes))
                .u64(0);
        time(reply, attributes.atimeNanos());
        time(reply, attributes.birthNanos());
        time(reply, attributes.ctimeNanos());
        time(reply, attributes.mtimeNanos());
        int device = (int) attributes.device();
        return reply.u32((device >>> MAJOR_SHIFT) & MAJOR_MASK)
                .u32((device & MINOR_LOW_MASK) | ((device >>> MINOR_SHIFT) & MINOR_HIGH_MASK))
                .u32(0)
                .u32(0)
                .zeros(SPARE_BYTES);
    }

    /** {@code struct fuse_sx_time}. */
    private static void time(Reply reply, long nanos) {
        reply.u64(Math.floorDiv(nanos, AttributesWire.NANOS_IN_SECOND))
                .u32((int) Math.floorMod(nanos, AttributesWire.NANOS_IN_SECOND))
                .u32(0);
    }
}
