package io.dbfs.client.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The limits and usage of some quotas, as reported by the supernode.
 *
 * @param above the quotas of the directory that was asked for and of those above it
 * @param fresh whether the usage includes everything that the reachable servers had acknowledged before the request
 * @param partial whether a cluster that was left out is expected to answer soon
 * @param moved the usage below the directory that is about to be moved; empty while the usage index is being built
 * @param paths the quoted paths of those directories that the supernode has named
 */
public record Headroom(
        List<Subject> above,
        Map<Subject, Standing> quotas,
        boolean fresh,
        boolean partial,
        Optional<Amount> moved,
        Map<Subject, String> paths) {
    /** Whether another count would not include more of the earlier changes. */
    public boolean isExact() {
        return fresh && !partial;
    }

    /** Returns the name of a subject for messages. */
    public String describe(Subject subject) {
        return paths.getOrDefault(subject, subject.toString());
    }

    /** A directory, user or group. */
    public record Subject(Kind kind, long id) {
        public enum Kind {
            DIRECTORY,
            USER,
            GROUP
        }

        public static Subject user(int uid) {
            return new Subject(Kind.USER, Integer.toUnsignedLong(uid));
        }

        public static Subject group(int gid) {
            return new Subject(Kind.GROUP, Integer.toUnsignedLong(gid));
        }

        @Override
        public String toString() {
            return kind == Kind.DIRECTORY
                    ? "an enclosing directory (inode " + id + ")"
                    : kind.name().toLowerCase(Locale.ROOT) + " " + id;
        }
    }

    /** Allocated bytes and inodes. */
    public record Amount(long bytes, long inodes) {
        public static final Amount NONE = new Amount(0, 0);
        public static final Amount INODE = new Amount(0, 1);

        public static Amount ofBytes(long bytes) {
            return new Amount(bytes, 0);
        }

        public Amount plus(Amount other) {
            return new Amount(bytes + other.bytes, inodes + other.inodes);
        }

        /** Returns by how much this amount exceeds another. The result is never negative. */
        public Amount beyond(Amount other) {
            return new Amount(Math.max(0, bytes - other.bytes), Math.max(0, inodes - other.inodes));
        }
    }

    /**
     * A quota and its usage.
     *
     * @param limit 0 if there is no limit, and while the usage is being counted
     * @param hasOrphans whether deleted files are still charged
     */
    public record Standing(Amount limit, Amount used, boolean hasOrphans) {}
}
