package io.dbfs.services.path;

import io.dbfs.common.Caller;
import io.dbfs.common.access.FileUser;
import java.util.Set;

/**
 * The user who makes a request.
 *
 * @param groups all groups, including {@code gid}
 */
public record ServiceUser(int uid, int gid, Set<Integer> groups) {
    /** The system itself. */
    public static final ServiceUser ROOT = new ServiceUser(0, 0, Set.of(0));

    public ServiceUser {
        groups = Set.copyOf(groups);
    }

    /** Whether no permission is denied. */
    public boolean isRoot() {
        return uid == 0;
    }

    /** Returns this user as the permission rules see it. */
    public FileUser fileUser() {
        return new FileUser(uid, groups);
    }

    /** The caller of the filesystem's operations, whose files belong to this user. */
    public Caller caller() {
        return new Caller(uid, gid, 0);
    }
}
