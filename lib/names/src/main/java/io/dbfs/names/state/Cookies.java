package io.dbfs.names.state;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeOrBuilder;

/**
 * Assigns cookies, the positions of entries in a directory's listing. A new entry's cookie is above all that the directory's
 * entries have had, so that a listing that is under way neither repeats nor skips an older entry.
 */
public final class Cookies {
    /** Lower cookies are reserved for "." and "..". */
    private static final int FIRST = 16;
    /** Entries that one command can add at feature level 0, which derived cookies from the log index. */
    private static final int PER_INDEX = 4;
    /** Above all cookies of feature level 0: no log of that time had this many entries. */
    private static final long AFTER_INDEXES = 1L << 48;

    private final ApplyContext at;
    private int given;

    Cookies(ApplyContext at) {
        this.at = at;
    }

    /** Prepares a new directory. */
    void begin(Inode.Builder directory) {
        if (at.level() >= FeatureLevel.LOCAL_DECISIONS) {
            directory.setLastCookie(FIRST - 1);
        }
    }

    /** The cookie of a new entry. */
    long next(Inode.Builder directory) {
        if (at.level() < FeatureLevel.LOCAL_DECISIONS) {
            if (given == PER_INDEX) {
                throw new IllegalStateException("entries of a command: more than " + PER_INDEX);
            }
            return at.index() * PER_INDEX + given++ + FIRST;
        }
        long last = last(directory);
        directory.setLastCookie(last + 1);
        return last + 1;
    }

    /** Returns an upper bound of a directory's cookies. Since feature level 1, all later entries are above it. */
    public static long last(InodeOrBuilder directory) {
        return directory.getLastCookie() == 0 ? AFTER_INDEXES : directory.getLastCookie();
    }
}
