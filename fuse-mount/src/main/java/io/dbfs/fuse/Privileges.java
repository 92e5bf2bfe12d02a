package io.dbfs.fuse;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.FileUser;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Clears set-user-id and set-group-id when a file's contents or owner change, as Linux does. In its own protocol the kernel
 * delegates this to the filesystem (FUSE_HANDLE_KILLPRIV_V2) and marks the requests that require it; with libfuse 2 the kernel
 * does it itself, except for O_TRUNC.
 */
public final class Privileges {
    private final FileSystem fileSystem;
    private final Groups groups;

    public Privileges(FileSystem fileSystem) {
        this(fileSystem, new ProcGroups());
    }

    Privileges(FileSystem fileSystem, Groups groups) {
        this.fileSystem = fileSystem;
        this.groups = groups;
    }

    /**
     * Clears the set-ID bits before a write or a truncating open. Returns whether the mode has changed, in which case
     * the kernel's cached mode is stale.
     */
    public boolean clear(Caller caller, InodeId inode, Optional<HandleId> handle) {
        AttributeChange change = clearedBy(caller, inode, handle, AttributeChange.NONE);
        if (change.mode().isEmpty()) {
            return false;
        }
        fileSystem.setAttributes(caller, inode, handle, change);
        return true;
    }

    /** Adds the cleared mode to the change. */
    public AttributeChange clearedBy(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        if (fileSystem.squashes(caller)) {
            return change;
        }
        Attributes before = fileSystem.getAttributes(caller, inode, handle);
        InodeAccess file =
                InodeAccess.of(fileSystem, before).withMode(change.mode().orElse(before.mode()));
        int left = SetIdRules.cleared(user(caller, file), file);
        return left == file.mode() ? change : change.withMode(left);
    }

    /** Clears set-group-id after an access ACL was set by a user outside the file's group (FUSE_SETXATTR_ACL_KILL_SGID). */
    public void clearSetGroupId(Caller caller, InodeId inode) {
        if (fileSystem.squashes(caller)) {
            return;
        }
        Attributes file = fileSystem.getAttributes(caller, inode, Optional.empty());
        int left = file.mode() & ~SetIdRules.SET_GROUP_ID;
        if (left != file.mode()) {
            fileSystem.setAttributes(caller, inode, Optional.empty(), AttributeChange.NONE.withMode(left));
        }
    }

    /** Reads the caller's groups from /proc only if they matter, which is for set-group-id files. */
    private FileUser user(Caller caller, InodeAccess file) {
        boolean member = (file.mode() & SetIdRules.SET_GROUP_ID) != 0 && groups.include(caller, file.gid());
        return new FileUser(caller.uid(), member ? Set.of(file.gid()) : Set.of());
    }

    /** Group membership from proc(5). */
    static final class ProcGroups implements Groups {
        private static final String KEY = "Groups:";

        @Override
        public boolean include(Caller caller, int gid) {
            return caller.gid() == gid || (caller.pid() > 0 && names(status(caller.pid()), gid));
        }

        /**
         * Returns an empty string if the process has exited or is not accessible. Only its primary group counts then.
         */
        private static String status(int pid) {
            try {
                return Files.readString(Path.of("/proc", Integer.toString(pid), "status"), StandardCharsets.ISO_8859_1);
            } catch (IOException gone) {
                return "";
            }
        }

        /** Whether a {@code /proc/PID/status} lists the group among the supplementary ones. */
        static boolean names(String status, int gid) {
            String wanted = Integer.toUnsignedString(gid);
            return status.lines()
                    .filter(line -> line.startsWith(KEY))
                    .flatMap(line ->
                            Arrays.stream(line.substring(KEY.length()).strip().split(" ")))
                    .anyMatch(wanted::equals);
        }
    }
}
