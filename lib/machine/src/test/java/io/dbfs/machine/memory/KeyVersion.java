package io.dbfs.machine.memory;

import org.jspecify.annotations.Nullable;

/** A key's value since an index, null if it was removed, linked to older versions that open views still see. */
final class KeyVersion {
    private final long index;
    private final byte @Nullable [] value;
    private volatile @Nullable KeyVersion previous;

    KeyVersion(long index, byte @Nullable [] value, @Nullable KeyVersion previous) {
        this.index = index;
        this.value = value;
        this.previous = previous;
    }

    long index() {
        return index;
    }

    @Nullable
    KeyVersion previous() {
        return previous;
    }

    boolean isRemoval(long atIndex) {
        return value == null && index == atIndex;
    }

    byte @Nullable [] valueAt(long asOf) {
        for (KeyVersion version = this; version != null; version = version.previous) {
            if (version.index <= asOf) {
                return version.value;
            }
        }
        return null;
    }

    /** Drops versions older than the one visible at the horizon. */
    void dropBefore(long horizon) {
        for (KeyVersion version = this; version != null; version = version.previous) {
            if (version.index <= horizon) {
                version.previous = null;
                return;
            }
        }
    }
}
