package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;

/** A name in a directory. */
public record EntryName(InodeId parent, Name name) {
    /** This method is implemented explicitly for speed, like {@link InodeId#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof EntryName entry && entry.parent.equals(parent) && entry.name.equals(name);
    }

    /** Directories with consecutive ids often have consecutive names, whose hashes would collide with a small factor. */
    @Override
    public int hashCode() {
        return parent.hashCode() * 0x9E3779B9 + name.hashCode();
    }
}
