package io.dbfs.client.inode;

import io.dbfs.client.model.Identity;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The listings for which the sizes and times of files were not fetched from the clusters. The kernel requests attributes
 * even for a program that only reads names, such as find(1), so the mount omits them to learn whether they are used. The
 * first use fetches those of the whole directory, and suspends the omission. Bounded; thread-safe.
 */
final class PostponedStats {
    /** A traversal that uses attributes waits for a few additional requests once in this time. */
    private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The inode cache holds no more files than this. */
    private static final int FILES_MAX = 65_536;

    /** The memory of a cache entry, as a number of files. */
    private static final int GROUP_WEIGHT = 4;

    private final LruCache<Group, List<InodeId>> groups =
            new LruCache<>(FILES_MAX, (group, files) -> GROUP_WEIGHT + files.size());
    private final LongSupplier nanoTime;
    private volatile long suspendedUntilNanos;

    /** Files are grouped by cluster too, so that a stat(2) never depends on the cluster of another file. */
    private record Group(@Nullable InodeId directory, ClusterId home) {}

    PostponedStats(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        suspendedUntilNanos = nanoTime.getAsLong();
    }

    /** Records all entries of a directory. Returns false if their attributes should be fetched now. */
    boolean tryAdd(InodeId directory, List<Identity> entries) {
        if (nanoTime.getAsLong() - suspendedUntilNanos < 0) {
            return false;
        }
        Map<ClusterId, List<InodeId>> byHome = new HashMap<>();
        for (Identity entry : entries) {
            if (entry.hasContents()) {
                if (!directory.equals(entry.parent())) {
                    // The use of a hard link could not be traced to this listing.
                    return false;
                }
                byHome.computeIfAbsent(entry.home(), home -> new ArrayList<>()).add(entry.inode());
            }
        }
        byHome.forEach((home, files) -> groups.merge(new Group(directory, home), files, (old, current) -> current));
        return true;
    }

    /** Called when the attributes of a file must be fetched. Returns the files that were postponed with it, once. */
    List<InodeId> take(Identity file) {
        List<InodeId> files = groups.remove(new Group(file.parent(), file.home()));
        if (files == null) {
            return List.of();
        }
        suspendedUntilNanos = nanoTime.getAsLong() + BACKOFF_NANOS;
        return files;
    }
}
