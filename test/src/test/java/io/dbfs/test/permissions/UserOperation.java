package io.dbfs.test.permissions;

import io.dbfs.test.posix.libc.User;

/**
 * One operation of a user. Each action uses only some of the arguments.
 *
 * @param path relative to the top of the tree
 * @param other the second path of a rename or link
 * @param owner provides the ids for chown and for ACL entries
 * @param variant selects among the forms of the action
 * @param byInode whether a gateway is given the inode of the parent directory instead of the path
 */
record UserOperation(
        Action action, User user, String path, String other, int mode, User owner, int variant, boolean byInode) {
    enum Action {
        STAT,
        LIST_WITH_ATTRIBUTES,
        READ,
        WRITE,
        APPEND,
        TRUNCATE,
        CHMOD,
        SET_TIMES,
        TAG,
        RENAME,
        DELETE,
        CREATE,
        MKDIR,
        SYMLINK,
        LIST,
        OPEN_TRUNCATING,
        ALLOCATE,
        CHOWN,
        TOUCH,
        LINK,
        EXCHANGE,
        MKNOD,
        SET_ACL,
        SET_DEFAULT_ACL,
        SET_XATTR,
        GET_XATTR,
        REMOVE_XATTR,
        LIST_XATTRS;

        boolean creates() {
            return this == CREATE || this == MKDIR || this == SYMLINK || this == MKNOD;
        }

        boolean opens() {
            return this == READ
                    || this == WRITE
                    || this == APPEND
                    || this == TRUNCATE
                    || this == OPEN_TRUNCATING
                    || this == ALLOCATE;
        }
    }

    UserOperation by(User newUser) {
        return new UserOperation(action, newUser, path, other, mode, owner, variant, byInode);
    }

    UserOperation with(Action newAction, String newPath) {
        return new UserOperation(newAction, user, newPath, other, mode, owner, variant, byInode);
    }

    /** A symbolic link points to a name in its own directory, so that no path leads out of the tree. */
    String linkTarget() {
        return other.substring(other.lastIndexOf('/') + 1);
    }

    @Override
    public String toString() {
        return "uid %d: %s %s (other %s, mode %04o, owner %d:%d, variant %d%s)"
                .formatted(
                        user.uid(),
                        action,
                        path,
                        other,
                        mode,
                        owner.uid(),
                        owner.gid(),
                        variant,
                        byInode ? ", by inode" : "");
    }
}
