package io.dbfs.fuse.kernel;

import io.dbfs.fuse.libfuse.LibC;
import java.util.EnumSet;
import java.util.Set;

/**
 * The result of the INIT negotiation between kernel and adapter ({@code fuse_init_in}, {@code fuse_init_out}).
 *
 * @param minor the newest common version, 7.minor
 * @param flags the common features, as 64 bits
 */
record Negotiation(int minor, long flags, int maxReadaheadBytes, int maxBackground) {
    static final int MAJOR = 7;

    /** The oldest supported kernel: Linux 5.4. */
    static final int OLDEST_MINOR = 31;

    /** The newest version whose structs this adapter was written against. */
    private static final int NEWEST_MINOR = 39;

    private static final int PERCENT_CONGESTED = 75;

    /** Above this the kernel reduces read-ahead. Not a fraction of {@code maxBackground}, which needs room for RELEASE. */
    private static final int CONGESTED_MAX = 48;

    private static final int OUT_UNUSED_BYTES = 28;

    /** The supported flags of INIT; the number is the bit. */
    enum Flag {
        /** Concurrent reads of a file. */
        FUSE_ASYNC_READ(0),
        /** The filesystem implements fcntl locks. */
        FUSE_POSIX_LOCKS(1),
        /** O_TRUNC is passed to open. */
        FUSE_ATOMIC_O_TRUNC(3),
        /** Evicted inodes are looked up by number, as "." and "..", which keeps file handles valid. */
        FUSE_EXPORT_SUPPORT(4),
        /** Writes of more than a page. */
        FUSE_BIG_WRITES(5),
        /** The filesystem applies the umask, since a default ACL replaces it. */
        FUSE_DONT_MASK(6),
        /** The filesystem implements flock locks. */
        FUSE_FLOCK_LOCKS(10),
        /** Pages are dropped if size or mtime has changed. */
        FUSE_AUTO_INVAL_DATA(12),
        /** Listings include attributes. */
        FUSE_DO_READDIRPLUS(13),
        /** Listings include attributes only if the program seems to use them. */
        FUSE_READDIRPLUS_AUTO(14),
        /** Concurrent direct reads and writes of a file. */
        FUSE_ASYNC_DIO(15),
        /** Concurrent lookups and listings of a directory. */
        FUSE_PARALLEL_DIROPS(18),
        /** The kernel reads and enforces ACLs; implies default_permissions. */
        FUSE_POSIX_ACL(20),
        /** Requests of more than 32 pages. */
        FUSE_MAX_PAGES(22),
        /** The kernel caches the targets of symlinks, which never change. */
        FUSE_CACHE_SYMLINKS(23),
        /** The filesystem clears set-user-id and set-group-id; otherwise the kernel reads an xattr before every write. */
        FUSE_HANDLE_KILLPRIV_V2(28),
        /** setxattr indicates whether an ACL clears set-group-id. */
        FUSE_SETXATTR_EXT(29),
        /** More than 32 flags. */
        FUSE_INIT_EXT(30),
        /** Names can be marked for revalidation without being dropped. */
        FUSE_HAS_EXPIRE_ONLY(35),
        /** Files opened for direct I/O can be mapped. */
        FUSE_DIRECT_IO_ALLOW_MMAP(36),
        /** syncfs(2) and sync(2) reach the filesystem. Only offered to privileged daemons. */
        FUSE_HAS_SYNCFS(43);

        private final long bit;

        Flag(int number) {
            this.bit = 1L << number;
        }
    }

    /** Accepts all supported flags that the kernel offers, except for unwanted ones. */
    static Negotiation of(int kernelMinor, long offered, int maxReadaheadBytes, int maxBackground, Set<Flag> unwanted) {
        long wanted =
                EnumSet.complementOf(unwanted.isEmpty() ? EnumSet.noneOf(Flag.class) : EnumSet.copyOf(unwanted))
                        .stream()
                        .mapToLong(flag -> flag.bit)
                        .sum();
        return new Negotiation(
                Math.min(kernelMinor, NEWEST_MINOR),
                offered & wanted,
                Math.max(maxReadaheadBytes, RequestMemory.MAX_DATA_BYTES),
                maxBackground);
    }

    boolean has(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    /** Number of asynchronous requests that counts as congestion. */
    int congestion() {
        return Math.max(1, Math.min(CONGESTED_MAX, maxBackground * PERCENT_CONGESTED / 100));
    }

    /** The limit of a request in pages of this size. The kernel limits reads by this alone. */
    static int maxPages(int pageBytes) {
        return RequestMemory.MAX_DATA_BYTES / pageBytes;
    }

    /** Writes {@code struct fuse_init_out}. */
    Reply put(Reply reply) {
        return reply.u32(MAJOR)
                .u32(minor)
                .u32(maxReadaheadBytes)
                .u32((int) flags)
                .u16(maxBackground)
                .u16(congestion())
                .u32(RequestMemory.MAX_DATA_BYTES)
                .u32(1)
                .u16(maxPages(LibC.pageBytes()))
                .u16(0)
                .u32((int) (flags >>> 32))
                .zeros(OUT_UNUSED_BYTES);
    }
}
