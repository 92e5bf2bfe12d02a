package io.dbfs.common.concurrent;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the users of a resource, which the last one frees. Starts with one reference. Thread-safe. */
public final class ReferenceCount {
    private final AtomicInteger references = new AtomicInteger(1);

    /** Adds a reference; false if there was none left, so that the resource is free or about to be. */
    public boolean retain() {
        int count = references.get();
        while (count > 0) {
            if (references.compareAndSet(count, count + 1)) {
                return true;
            }
            count = references.get();
        }
        return false;
    }

    /** Removes a reference. Returns whether it was the last, so that the caller has to free the resource. */
    public boolean release() {
        int left = references.decrementAndGet();
        if (left < 0) {
            throw new IllegalStateException("released more often than retained");
        }
        return left == 0;
    }
}
