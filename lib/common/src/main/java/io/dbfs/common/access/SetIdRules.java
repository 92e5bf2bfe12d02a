package io.dbfs.common.access;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.InodeType;

/** Computes the set-user-id and set-group-id bits that remain after an operation, as Linux 6.2 and later do (fs/attr.c). */
public final class SetIdRules {
    public static final int SET_USER_ID = 04000;
    public static final int SET_GROUP_ID = 02000;

    private static final int GROUP_EXECUTE = 00010;
    private static final int SET_GROUP_ID_PROGRAM = SET_GROUP_ID | GROUP_EXECUTE;

    private SetIdRules() {}

    static boolean isSetIdProgram(InodeAccess file) {
        return file.has(SET_USER_ID) || file.has(SET_GROUP_ID_PROGRAM);
    }

    /** Returns the mode for a new inode, before the umask or a default ACL is applied and a directory inherits set-group-id. */
    public static int atCreation(FileUser user, InodeAccess directory, InodeType type, int mode) {
        if (type == InodeType.DIRECTORY) {
            return mode & ~(SET_USER_ID | SET_GROUP_ID);
        }
        boolean inheritsForeignGroup = directory.has(SET_GROUP_ID) && !user.actsAsMember(directory.gid());
        return inheritsForeignGroup && (mode & GROUP_EXECUTE) != 0 ? mode & ~SET_GROUP_ID : mode;
    }

    /** Returns the mode after the contents have changed. Root's writes keep the bits. */
    public static int afterWrite(FileUser user, InodeAccess file) {
        return user.isRoot() || file.type() != InodeType.REGULAR ? file.mode() : cleared(user, file);
    }

    /**
     * Returns the mode without privileges, as after chown(2). Without group execute permission, set-group-id has no effect on programs,
     * so a user who may set it keeps it.
     */
    public static int cleared(FileUser user, InodeAccess inode) {
        if (inode.isDirectory()) {
            return inode.mode();
        }
        boolean keepsGroup = !inode.has(GROUP_EXECUTE) && user.actsAsMember(inode.gid());
        return inode.mode() & ~(keepsGroup ? SET_USER_ID : SET_USER_ID | SET_GROUP_ID);
    }

    /** Returns the mode after chmod(2) or after an access ACL was set: only members of the file's group keep set-group-id. */
    public static int afterChmod(FileUser user, int gid, int mode) {
        return user.actsAsMember(gid) ? mode : mode & ~SET_GROUP_ID;
    }

    /** Returns a change of mode, owner or size together with its effect on the mode. */
    public static AttributeChange withEffects(FileUser user, InodeAccess inode, AttributeChange change) {
        if (change.mode().isPresent()) {
            return change.withMode(afterChmod(
                    user, change.gid().orElse(inode.gid()), change.mode().getAsInt()));
        }
        int mode = inode.mode();
        if (change.uid().isPresent() || change.gid().isPresent()) {
            mode = cleared(user, inode);
        } else if (change.sizeBytes().isPresent()) {
            mode = afterWrite(user, inode);
        }
        return mode == inode.mode() ? change : change.withMode(mode);
    }
}
