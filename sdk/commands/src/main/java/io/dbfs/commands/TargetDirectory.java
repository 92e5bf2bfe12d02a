package io.dbfs.commands;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A directory that is being filled. Its mode and time can only be set, and its descriptor closed, when the scan has left it and all copies
 * below it have ended. Thread-safe.
 */
final class TargetDirectory {
    private final @Nullable TargetDirectory parent;
    private final Runnable completion;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** The caller is the first holder. */
    TargetDirectory(@Nullable TargetDirectory parent, Runnable completion) {
        this.parent = parent;
        this.completion = completion;
        if (parent != null) {
            parent.hold();
        }
    }

    void hold() {
        holders.incrementAndGet();
    }

    /** The last release runs the completion and releases the parent. */
    void release() {
        for (TargetDirectory at = this; at != null && at.holders.decrementAndGet() == 0; at = at.parent) {
            at.completion.run();
        }
    }
}
