package io.dbfs.common.access;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;

/**
 * The subtree that a mount may access, and its access rules.
 *
 * @param root the directory that is the mount's root
 * @param squash the users who are mapped to the anonymous user, who is not root
 */
public record ExportedTree(InodeId root, boolean readOnly, Squash squash, int anonymousUid, int anonymousGid) {
    /** The whole tree, writable and without squashing. */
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
