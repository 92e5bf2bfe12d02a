package io.dbfs.common.access;

import java.util.Set;

/**
 * A user whose permissions are checked. Root has all capabilities, and other users have none.
 *
 * @param groups the primary and the supplementary groups
 */
public record FileUser(int uid, Set<Integer> groups) {
    public FileUser {
        groups = Set.copyOf(groups);
    }

    public boolean isRoot() {
        return uid == 0;
    }

    /** Returns whether the user owns the inode or is root. */
    public boolean actsAsOwner(InodeAccess inode) {
        return isRoot() || uid == inode.uid();
    }

    /** Returns whether the user is a member of the group or is root. */
    public boolean actsAsMember(int gid) {
        return isRoot() || groups.contains(gid);
    }
}
