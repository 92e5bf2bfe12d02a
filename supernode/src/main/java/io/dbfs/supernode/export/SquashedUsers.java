package io.dbfs.supernode.export;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.AccessRules;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.Inode;

/**
 * The users that a mount may have, which depends on how its export squashes them. Owners may use their files whatever the mode says, as
 * with NFS: they may have opened them before it changed. By one state.
 */
final class SquashedUsers {
    private static final int ROOT = 0;
    private static final int GROUP_SHIFT = 3;

    private final NamesReader names;
    private final ExportRules rules;

    SquashedUsers(NamesReader names, ExportRules rules) {
        this.names = names;
        this.rules = rules;
    }

    /** Whether one of them may write a file. */
    boolean mayWrite(InodeId file) {
        return may(file, AccessRules.WRITE);
    }

    /** Whether one of them may read a file, or run it. */
    boolean mayRead(InodeId file) {
        return may(file, AccessRules.READ) || may(file, AccessRules.EXECUTE);
    }

    private boolean may(InodeId file, int wanted) {
        Inode inode = names.inode(file).orElseThrow(() -> new FsException(Errno.ENOENT));
        return switch (rules.getSquash()) {
            case SQUASH_NONE, UNRECOGNIZED -> true;
            // Everybody but root. A list has its widest permissions where the group's are.
            case SQUASH_ROOT ->
                inode.getUid() != ROOT || ((inode.getMode() | inode.getMode() >> GROUP_SHIFT) & wanted) != 0;
            case SQUASH_ALL ->
                inode.getUid() == rules.getAnonymousUid() || new AnonymousUser(names, rules).may(file, wanted);
        };
    }
}
