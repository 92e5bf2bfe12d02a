package io.dbfs.fuse.kernel;

import io.dbfs.common.fs.FileSystem.Opened;

/** {@code struct fuse_open_out}. */
public final class OpenWire {
    private static final int FOPEN_DIRECT_IO = 1;
    private static final int FOPEN_KEEP_CACHE = 1 << 1;
    private static final int FOPEN_NOFLUSH = 1 << 5;
    private static final int FOPEN_PARALLEL_DIRECT_WRITES = 1 << 6;

    private OpenWire() {}

    /**
     * Writes {@code struct fuse_open_out}.
     *
     * @param skipFlush the kernel need not send FLUSH when a descriptor is closed: there are neither data nor locks
     */
    public static Reply put(Reply reply, Opened opened, boolean skipFlush) {
        int flags = (opened.directIo() ? FOPEN_DIRECT_IO | FOPEN_PARALLEL_DIRECT_WRITES : 0)
                | (opened.keepCache() ? FOPEN_KEEP_CACHE : 0)
                | (skipFlush ? FOPEN_NOFLUSH : 0);
        return reply.u64(opened.handle().value()).u32(flags).u32(0);
    }
}
