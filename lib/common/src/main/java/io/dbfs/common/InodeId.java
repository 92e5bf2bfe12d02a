package io.dbfs.common;

/** Identity of an inode, unique in the whole system and never reused. */
public record InodeId(long value) {
    /** The root directory. */
    public static final InodeId ROOT = new InodeId(1);

    /** A directory without a name, in which uploads wait until they are complete. */
    public static final InodeId TRANSFERS = new InodeId(-2);

    /** The inodes in snapshots have numbers from this one on. They stay below 2^53, above which JavaScript rounds them. */
    public static final long FIRST_IN_SNAPSHOTS = 1L << 52;

    public InodeId {
        if (value == 0) {
            throw new IllegalArgumentException("inode id: 0 (expected: not 0)");
        }
    }

    /**
     * The inode that a message names.
     *
     * @throws FsException ENOENT for 0, which no inode has
     */
    public static InodeId of(long id) {
        if (id == 0) {
            throw new FsException(Errno.ENOENT, "inode id: 0");
        }
        return new InodeId(id);
    }

    /** A record's own methods are several times slower without the optimizing compiler, and this is the key of most caches. */
    @Override
    public boolean equals(Object other) {
        return other instanceof InodeId id && id.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public String toString() {
        return "#" + Long.toUnsignedString(value);
    }
}
