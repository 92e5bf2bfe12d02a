package io.dbfs.fuse.kernel;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.fs.FileSystem;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;

/**
 * Repeats the kernel's permission check for inodes whose permissions another mount has changed. The kernel decides by the earlier
 * ones if it has discarded the reply with the new ones, which an invalidation or a concurrent local write can cause. Thread-safe.
 */
public final class ChangedPermissions {
    /** An inode is remembered until another one needs its slot. */
    private static final int SLOTS = 65_521;

    private final AtomicLongArray inodes = new AtomicLongArray(SLOTS);
    private final FileSystem fileSystem;
    private final BooleanSupplier kernelChecks;

    /** @param kernelChecks whether the kernel checks permissions on this mount */
    public ChangedPermissions(FileSystem fileSystem, BooleanSupplier kernelChecks) {
        this.fileSystem = fileSystem;
        this.kernelChecks = kernelChecks;
    }

    public void add(InodeId inode) {
        inodes.set(slot(inode), inode.value());
    }

    /** As {@link AccessRules#require}. The kernel's decision stands if the caller's credentials are not known exactly. */
    void require(Caller caller, InodeId inode, int wanted) {
        if (caller.uid() == 0 || inodes.get(slot(inode)) != inode.value() || !kernelChecks.getAsBoolean()) {
            return;
        }
        ProcCredentials.of(caller).ifPresent(user -> {
            InodeAccess current = InodeAccess.of(fileSystem, fileSystem.getAttributes(caller, inode, Optional.empty()));
            AccessRules.require(user, current, wanted);
        });
    }

    private static int slot(InodeId inode) {
        return Math.floorMod(inode.value(), SLOTS);
    }
}
