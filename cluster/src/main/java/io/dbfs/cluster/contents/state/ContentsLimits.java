package io.dbfs.cluster.contents.state;

import io.dbfs.common.FileSize;
import io.dbfs.proto.FileRecord;

/** Limits for one command and one file. */
public final class ContentsLimits {
    /** Largest file size. */
    public static final long FILE_SIZE_BYTES_MAX = FileSize.BYTES_MAX;
    /** Inline bytes in one commit. */
    public static final int COMMIT_INLINE_BYTES_MAX = 1 << 20;
    /** New files that get their first contents in one commit. */
    public static final int INITIALIZED_FILES_MAX = 1024;

    /** Extents in one commit. */
    public static final int COMMIT_EXTENTS_MAX = 1 << 17;
    /** Extents or attributes in one reply. */
    public static final int REPLY_ENTRIES_MAX = 1000;
    /** Inline bytes in one reply to a reader; a reply that exceeds them ends early. */
    public static final int REPLY_INLINE_BYTES_MAX = 2 << 20;
    /** Extents of a dropped file that one command releases. */
    public static final int RELEASE_EXTENTS_MAX = 4096;
    /** Extents that one clone reads, and extents that it replaces. */
    public static final int CLONE_EXTENTS_MAX = 2048;
    /** Adjacent inline extents are merged up to this length, so that small appends do not create an extent each. */
    static final int INLINE_MERGE_BYTES_MAX = 4096;
    /** Longest extent; its length is a uint32. */
    static final long EXTENT_BYTES_MAX = 0xffff_ffffL;

    /** Files whose locks one command releases for an ended mount. */
    public static final int DROPPED_LOCK_FILES_MAX = 1000;
    /** Owners visited to detect a deadlock; a longer chain is treated as none. */
    public static final int DEADLOCK_OWNERS_MAX = 1000;

    /** Entries of abandoned chunks that one command deletes. */
    public static final int ABANDONED_FORGOTTEN_MAX = 1000;

    private static final long CROWDED_INLINE_BYTES = 1 << 20;
    private static final long CROWDED_INLINE_EXTENTS = 256;

    /** A chunk is sparse if less than one byte in this many is live. */
    private static final int SPARSE_SHARE = 4;
    /** Shorter chunks are not worth rewriting. */
    private static final int SPARSE_LENGTH_BYTES_MIN = 64 << 10;

    /** A chunk is compacted at rest if more than one byte in this many is dead, which bounds it at 1.2 times its live bytes. */
    private static final int WASTEFUL_SHARE = 6;

    /** Less than a disk block frees nothing. */
    private static final int WASTEFUL_DEAD_BYTES_MIN = 4096;

    /** A file keeps this many inline bytes. The records that point into a pack would save little. */
    private static final int UNPACKED_BYTES_MAX = 512;

    private ContentsLimits() {}

    /** Returns a chunk's {@code waste_rank}. */
    static int wasteRank(long lengthBytes, long liveBytes) {
        long deadBytes = lengthBytes - liveBytes;
        return liveBytes > 0 && deadBytes >= WASTEFUL_DEAD_BYTES_MIN && deadBytes > lengthBytes / WASTEFUL_SHARE
                ? 1 + (int) (100 * liveBytes / lengthBytes)
                : 0;
    }

    /** Whether a file's inline extents belong in a pack. Those of a crowded file get a chunk of their own. */
    static boolean packable(FileRecord file) {
        return file.getInlineBytes() > UNPACKED_BYTES_MAX && !crowded(file);
    }

    /** Whether so little of a chunk is live that it is worth rewriting even while its file changes. */
    public static boolean sparse(long lengthBytes, long liveBytes) {
        return lengthBytes >= SPARSE_LENGTH_BYTES_MIN && liveBytes < lengthBytes / SPARSE_SHARE;
    }

    /** Whether a file's inline extents are worth rewriting into chunks. */
    static boolean crowded(FileRecord file) {
        return file.getInlineBytes() > CROWDED_INLINE_BYTES || file.getInlineExtents() > CROWDED_INLINE_EXTENTS;
    }
}
