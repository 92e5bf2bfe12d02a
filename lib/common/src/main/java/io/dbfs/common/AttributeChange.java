package io.dbfs.common;

import java.util.OptionalInt;
import java.util.OptionalLong;

/** The attributes that one chmod, chown, truncate or utimensat sets; absent ones stay unchanged. */
public record AttributeChange(
        OptionalInt mode,
        OptionalInt uid,
        OptionalInt gid,
        OptionalLong sizeBytes,
        TimeChange atime,
        TimeChange mtime) {
    /** Changes nothing; the start of every {@code with…}. */
    public static final AttributeChange NONE = new AttributeChange(
            OptionalInt.empty(),
            OptionalInt.empty(),
            OptionalInt.empty(),
            OptionalLong.empty(),
            TimeChange.KEEP,
            TimeChange.KEEP);

    /** Also sets the twelve permission bits. */
    public AttributeChange withMode(int value) {
        return new AttributeChange(OptionalInt.of(value & 07777), uid, gid, sizeBytes, atime, mtime);
    }

    /** Also sets the owner. */
    public AttributeChange withUid(int value) {
        return new AttributeChange(mode, OptionalInt.of(value), gid, sizeBytes, atime, mtime);
    }

    /** Also sets the group. */
    public AttributeChange withGid(int value) {
        return new AttributeChange(mode, uid, OptionalInt.of(value), sizeBytes, atime, mtime);
    }

    /** Also sets the size, in bytes. */
    public AttributeChange withSizeBytes(long value) {
        return new AttributeChange(mode, uid, gid, OptionalLong.of(value), atime, mtime);
    }

    /** Also changes the time of last access. */
    public AttributeChange withAtime(TimeChange change) {
        return new AttributeChange(mode, uid, gid, sizeBytes, change, mtime);
    }

    /** Also changes the time of last modification. */
    public AttributeChange withMtime(TimeChange change) {
        return new AttributeChange(mode, uid, gid, sizeBytes, atime, change);
    }

    /** A time as utimensat(2) takes it: kept (UTIME_OMIT), now (UTIME_NOW), or a value. */
    public record TimeChange(Kind kind, long nanos) {
        /** UTIME_OMIT. */
        public static final TimeChange KEEP = new TimeChange(Kind.KEEP, 0);
        /** UTIME_NOW. */
        public static final TimeChange NOW = new TimeChange(Kind.NOW, 0);

        private static final long NANOS_IN_SECOND = 1_000_000_000;
        /** The last whole second that nanoseconds in 64 bits reach: 2262-04-11T23:47:16Z. */
        private static final long LAST_SECOND = Long.MAX_VALUE / NANOS_IN_SECOND;
        /** The first such second: 1677-09-21T00:12:44Z. */
        private static final long FIRST_SECOND = -LAST_SECOND;

        /** Returns a change to this time, in nanoseconds since the epoch. */
        public static TimeChange to(long nanos) {
            return new TimeChange(Kind.SET, nanos);
        }

        /**
         * Returns a change to this time since the epoch, {@code nanos} from 0 to 999,999,999. A time that is out of
         * range is clamped to the first or last whole second that can be stored, as Linux does for its own filesystems.
         */
        public static TimeChange to(long seconds, long nanos) {
            long clamped = Math.max(FIRST_SECOND, Math.min(LAST_SECOND, seconds));
            boolean inside = clamped != FIRST_SECOND && clamped != LAST_SECOND;
            return to(clamped * NANOS_IN_SECOND + (inside ? nanos : 0));
        }

        public enum Kind {
            KEEP,
            NOW,
            SET
        }
    }
}
