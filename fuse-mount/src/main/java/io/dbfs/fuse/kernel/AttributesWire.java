package io.dbfs.fuse.kernel;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.fs.FileSystem.Entry;
import io.dbfs.common.fs.HandleId;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code fuse_attr}, {@code fuse_attr_out}, {@code fuse_entry_out}, {@code fuse_setattr_in}. */
final class AttributesWire {
    /** {@code struct fuse_entry_out}. */
    static final int ENTRY_BYTES = 128;

    /** Length of the fields up to the entry's timeout, which are all that a negative entry needs. */
    private static final int MISSING_BYTES = 36;

    static final long NANOS_IN_SECOND = 1_000_000_000;

    private static final int STATX_SPARE_BYTES = 2 * Long.BYTES;
    private static final int STAT_BLOCK_BYTES = 512;
    static final int PREFERRED_IO_BYTES = RequestMemory.PAGE_BYTES;

    private final OptionalLong attributesValidNanos;
    private final OptionalLong entryValidNanos;
    private final NodeIds nodes;

    /** The given timeouts come from the mount options and override those of the filesystem. */
    AttributesWire(OptionalLong attributesValidNanos, OptionalLong entryValidNanos, NodeIds nodes) {
        this.nodes = nodes;
        this.attributesValidNanos = attributesValidNanos;
        this.entryValidNanos = entryValidNanos;
    }

    Reply putEntry(Reply reply, Entry entry) {
        long entryNanos = entryValidNanos.orElse(entry.entryValidNanos());
        long attributesNanos = cacheableNanos(entry.attributesValidNanos());
        reply.u64(nodes.node(entry.attributes().inode())).u64(generation(entry.attributes()));
        reply.u64(entryNanos / NANOS_IN_SECOND).u64(attributesNanos / NANOS_IN_SECOND);
        reply.u32((int) (entryNanos % NANOS_IN_SECOND)).u32((int) (attributesNanos % NANOS_IN_SECOND));
        return put(reply, entry.attributes());
    }

    /**
     * Inode numbers are never reused within a filesystem. The birth time distinguishes an inode from one with the same number in
     * another filesystem that is mounted here later, so that old file handles become stale.
     */
    private int generation(Attributes attributes) {
        // The kernel requires 0 for the root.
        return nodes.isRoot(attributes.inode()) ? 0 : Long.hashCode(attributes.birthNanos());
    }

    /** Writes a {@code struct fuse_entry_out} without an inode, a negative entry that the kernel may cache for this long. */
    Reply putMissing(Reply reply, long validNanos) {
        long nanos = entryValidNanos.orElse(validNanos);
        reply.u64(0).u64(0).u64(nanos / NANOS_IN_SECOND).u64(0);
        return reply.u32((int) (nanos % NANOS_IN_SECOND)).zeros(ENTRY_BYTES - MISSING_BYTES);
    }

    Reply putAttributes(Reply reply, Attributes attributes, long validNanos) {
        long nanos = cacheableNanos(validNanos);
        reply.u64(nanos / NANOS_IN_SECOND).u32((int) (nanos % NANOS_IN_SECOND)).u32(0);
        return put(reply, attributes);
    }

    /** Writes {@code struct fuse_statx_out}. */
    Reply putStatx(Reply reply, Attributes attributes, long validNanos) {
        long nanos = cacheableNanos(validNanos);
        reply.u64(nanos / NANOS_IN_SECOND)
                .u32((int) (nanos % NANOS_IN_SECOND))
                .u32(0)
                .zeros(STATX_SPARE_BYTES);
        return StatxWire.put(reply, attributes);
    }

    /** The mount option does not apply to attributes that must not be cached, because no invalidation would follow. */
    private long cacheableNanos(long validNanos) {
        return validNanos == 0 ? 0 : attributesValidNanos.orElse(validNanos);
    }

    /** st_blocks. */
    static long blocks(Attributes attributes) {
        return (attributes.allocatedBytes() + STAT_BLOCK_BYTES - 1) / STAT_BLOCK_BYTES;
    }

    private static Reply put(Reply reply, Attributes attributes) {
        reply.u64(attributes.inode().value())
                .u64(attributes.sizeBytes())
                .u64(blocks(attributes))
                .u64(Math.floorDiv(attributes.atimeNanos(), NANOS_IN_SECOND))
                .u64(Math.floorDiv(attributes.mtimeNanos(), NANOS_IN_SECOND))
                .u64(Math.floorDiv(attributes.ctimeNanos(), NANOS_IN_SECOND))
                .u32((int) Math.floorMod(attributes.atimeNanos(), NANOS_IN_SECOND))
                .u32((int) Math.floorMod(attributes.mtimeNanos(), NANOS_IN_SECOND))
                .u32((int) Math.floorMod(attributes.ctimeNanos(), NANOS_IN_SECOND));
        return reply.u32(attributes.type().formatBits() | attributes.mode())
                .u32(attributes.linkCount())
                .u32(attributes.uid())
                .u32(attributes.gid())
                .u32((int) attributes.device())
                .u32(PREFERRED_IO_BYTES)
                .u32(0);
    }

    /**
     * The changes requested by SETATTR.
     *
     * @param empty no field is set: the remainder of a chown(2) to the same owner, or of a write that clears privileges
     * @param clearsPrivileges set-user-id and set-group-id must be cleared, as after every write by a user
     */
    record Change(AttributeChange change, Optional<HandleId> handle, boolean clearsPrivileges, boolean empty) {
        private static final int FATTR_MODE = 1;
        private static final int FATTR_UID = 1 << 1;
        private static final int FATTR_GID = 1 << 2;
        private static final int FATTR_SIZE = 1 << 3;
        private static final int FATTR_ATIME = 1 << 4;
        private static final int FATTR_MTIME = 1 << 5;
        private static final int FATTR_FH = 1 << 6;
        private static final int FATTR_ATIME_NOW = 1 << 7;
        private static final int FATTR_MTIME_NOW = 1 << 8;
        private static final int FATTR_LOCKOWNER = 1 << 9;
        private static final int FATTR_KILL_SUIDGID = 1 << 11;

        /** Reads {@code struct fuse_setattr_in}. */
        static Change read(Request in) {
            int valid = in.u32();
            in.skip(4);
            HandleId handle = in.handle();
            long size = in.u64();
            in.skip(8);
            long atime = in.u64();
            long mtime = in.u64();
            in.skip(8);
            int atimeNanos = in.u32();
            int mtimeNanos = in.u32();
            in.skip(4);
            int mode = in.u32();
            in.skip(4);
            int uid = in.u32();
            int gid = in.u32();
            AttributeChange change = AttributeChange.NONE;
            change = has(valid, FATTR_MODE) ? change.withMode(mode) : change;
            change = has(valid, FATTR_UID) ? change.withUid(uid) : change;
            change = has(valid, FATTR_GID) ? change.withGid(gid) : change;
            change = has(valid, FATTR_SIZE) ? change.withSizeBytes(size) : change;
            change = change.withAtime(time(has(valid, FATTR_ATIME), has(valid, FATTR_ATIME_NOW), atime, atimeNanos));
            change = change.withMtime(time(has(valid, FATTR_MTIME), has(valid, FATTR_MTIME_NOW), mtime, mtimeNanos));
            boolean clears = has(valid, FATTR_KILL_SUIDGID) || has(valid, FATTR_UID | FATTR_GID);
            boolean empty = (valid & ~(FATTR_FH | FATTR_LOCKOWNER)) == 0;
            return new Change(change, has(valid, FATTR_FH) ? Optional.of(handle) : Optional.empty(), clears, empty);
        }

        private static TimeChange time(boolean given, boolean now, long seconds, int nanos) {
            if (now) {
                return TimeChange.NOW;
            }
            return given ? TimeChange.to(seconds, nanos) : TimeChange.KEEP;
        }

        private static boolean has(int valid, int bit) {
            return (valid & bit) != 0;
        }
    }

    /** {@code struct fuse_statx}: attributes with the birth time, which {@code fuse_attr} lacks. */
    private static final class StatxWire {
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
}
