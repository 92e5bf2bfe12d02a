package io.dbfs.fuse.kernel;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.FileUser;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.fs.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;

/**
 * Repeats the kernel's permission check for inodes whose permissions another mount has changed. The kernel decides by the earlier
 * ones if it has discarded the reply with the new ones, which an invalidation or a concurrent local write can cause. Thread-safe.
 */
final class ChangedPermissions {
    /** An inode is remembered until another one needs its slot. */
    private static final int SLOTS = 65_521;

    private final AtomicLongArray inodes = new AtomicLongArray(SLOTS);
    private final FileSystem fileSystem;
    private final BooleanSupplier kernelChecks;

    /** @param kernelChecks whether the kernel checks permissions on this mount */
    ChangedPermissions(FileSystem fileSystem, BooleanSupplier kernelChecks) {
        this.fileSystem = fileSystem;
        this.kernelChecks = kernelChecks;
    }

    void add(InodeId inode) {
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

    /** The credentials of callers, from proc(5). */
    private static final class ProcCredentials {
        /** CAP_DAC_OVERRIDE and CAP_DAC_READ_SEARCH. */
        private static final long BYPASSING_CAPABILITIES = 0b110;

        private static final int FILESYSTEM_ID = 3;

        private ProcCredentials() {}

        /**
         * Returns the caller with all its groups. Empty if its thread is not visible, can bypass permissions, or may act with other
         * credentials than its own, as it does in the NFS server and below the overlay of a user namespace.
         */
        static Optional<FileUser> of(Caller caller) {
            String thread = Integer.toString(caller.pid());
            try {
                return read(thread, "uid_map").equals(read("self", "uid_map"))
                        ? parse(caller, read(thread, "status"))
                        : Optional.empty();
            } catch (IOException invisible) {
                return Optional.empty();
            }
        }

        private static Optional<FileUser> parse(Caller caller, String status) {
            if (Integer.parseUnsignedInt(field(status, "Uid").get(FILESYSTEM_ID)) != caller.uid()
                    || (Long.parseUnsignedLong(field(status, "CapEff").get(0), 16) & BYPASSING_CAPABILITIES) != 0) {
                return Optional.empty();
            }
            Set<Integer> groups = new HashSet<>(Set.of(caller.gid()));
            field(status, "Groups").forEach(group -> groups.add(Integer.parseUnsignedInt(group)));
            return Optional.of(new FileUser(caller.uid(), groups));
        }

        private static List<String> field(String status, String name) {
            int start = status.indexOf(':', status.indexOf("\n" + name + ":")) + 1;
            return Arrays.stream(
                            status.substring(start, status.indexOf('\n', start)).split("\\s"))
                    .filter(word -> !word.isEmpty())
                    .toList();
        }

        private static String read(String thread, String file) throws IOException {
            return Files.readString(Path.of("/proc", thread, file), StandardCharsets.ISO_8859_1);
        }
    }
}
