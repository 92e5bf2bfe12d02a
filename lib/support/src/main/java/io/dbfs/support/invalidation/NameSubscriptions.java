package io.dbfs.support.invalidation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The directories whose names one mount caches. Each of their changes is sent to the mount, since the change of one name invalidates
 * no other. A directory that is removed stays subscribed until the mount has acknowledged that it dropped the names. Not thread-safe.
 */
final class NameSubscriptions {
    private final Set<Long> directories = new HashSet<>();
    /** Removed directories, with the number of the reply that says so to the mount. */
    private final Map<Long, Long> leaving = new HashMap<>();
    /** Until the mount acknowledges this reply, it may cache names of any directory. */
    private long allLeaveAt;

    private long acknowledged;

    /** Whether one more directory exceeds the limit: then {@link #clear} comes first. */
    boolean isFullFor(long directory) {
        return directories.size() == InvalidationSubscriber.SUBSCRIPTIONS_MAX && !directories.contains(directory);
    }

    void add(long directory) {
        directories.add(directory);
    }

    /** Removes a directory. Returns false if there was no subscription. */
    boolean remove(long directory, long number) {
        boolean subscribed = directories.remove(directory);
        if (subscribed) {
            leaving.put(directory, number);
        }
        return subscribed;
    }

    /** Removes all directories with the reply of this number. */
    void clear(long number) {
        directories.clear();
        allLeaveAt = number;
    }

    /** The mount has processed all replies up to this number. */
    void acknowledged(long upTo) {
        acknowledged = Math.max(acknowledged, upTo);
        if (!leaving.isEmpty()) {
            leaving.values().removeIf(number -> number <= acknowledged);
        }
    }

    /**
     * Whether the mount has read names of this directory since they were invalidated, or may not have dropped them yet.
     */
    boolean contains(long directory) {
        return directories.contains(directory) || leaving.containsKey(directory);
    }

    /** Whether the mount may still cache names of directories that {@link #clear} has removed. */
    boolean mayCacheOthers() {
        return acknowledged < allLeaveAt;
    }
}
