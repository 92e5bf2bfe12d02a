package io.dbfs.client.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link NameCommand}.
 *
 * @param target the inode created, linked, unlinked, renamed or changed, with its new attributes; null if the command changes
 *     several. See {@link #inode}
 * @param created for a create: false if the entry existed and was returned unchanged
 * @param alsoChanged every other changed inode (parents, the inode replaced or exchanged by a rename), with its new attributes
 */
public record NameOutcome(@Nullable Identity target, boolean created, List<Identity> alsoChanged) {
    public NameOutcome {
        alsoChanged = List.copyOf(alsoChanged);
    }

    /**
     * The inode created, linked, unlinked, renamed or changed.
     *
     * @throws IllegalStateException if the command changes several inodes
     */
    public Identity inode() {
        if (target == null) {
            throw new IllegalStateException("the outcome names no inode");
        }
        return target;
    }
}
