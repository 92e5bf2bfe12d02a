package io.dbfs.common.access;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;

/**
 * The part of the tree that a mount gets, and how.
 *
 * @param root the directory that is the mount's root
 * @param squash whose rights are those of the anonymous user, who is not root
 */
public record ExportedTree(InodeId root, boolean readOnly, Squash squash, int anonymousUid, int anonymousGid) {
    /** Everything, by everybody's own rights. */
    public static final ExportedTree WHOLE = new ExportedTree(InodeId.ROOT, /* readOnly= */ false, Squash.NONE, 0, 0);

    /** Which users are squashed. */
    public enum Squash {
        NONE,
        ROOT,
        ALL
    }

    /** Whether a caller is squashed. */
    public boolean isSquashed(Caller caller) {
        return squash == Squash.ALL || (squash == Squash.ROOT && caller.uid() == 0);
    }
}
