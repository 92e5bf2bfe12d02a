package io.dbfs.client.model;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.FileSystem.XattrMode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A change of the namespace, which the supernode applies atomically. */
public sealed interface NameCommand {
    /** Changes directory entries. */
    sealed interface OfEntry extends NameCommand {
        /** The entry that is created, removed or replaced. */
        EntryName entry();

        /** Whether {@link #entry} refers to the outcome's inode afterwards; otherwise it no longer exists. */
        boolean isNamed();

        /** Another entry that may have changed; empty except for a rename. */
        default Optional<EntryName> source() {
            return Optional.empty();
        }
    }

    /** Changes inodes only, no entries. */
    sealed interface OfInodes extends NameCommand {}

    /**
     * open(2) with O_CREAT, mkdir, mknod, symlink.
     *
     * @param mode permission bits, before the caller's umask or the parent's default ACL is applied
     * @param device Linux dev_t of a device node, otherwise 0
     * @param symlinkTarget of a symlink, otherwise empty
     * @param exclusive an existing entry fails with EEXIST; otherwise an existing regular file is returned as it is
     * @param policySource the directory whose policies a staging directory inherits
     */
    record Create(
            EntryName entry,
            InodeType type,
            int mode,
            long device,
            byte[] symlinkTarget,
            boolean exclusive,
            @Nullable ClusterId home,
            @Nullable InodeId policySource)
            implements OfEntry {
        private static final byte[] NO_TARGET = {};
        private static final int SYMLINK_MODE = 0777;

        public Create {
            if (!exclusive && type != InodeType.REGULAR) {
                throw new IllegalArgumentException("create of a " + type + " that is not exclusive");
            }
        }

        public static Create file(EntryName entry, int mode, boolean exclusive) {
            return new Create(entry, InodeType.REGULAR, mode & PERMISSIONS, 0, NO_TARGET, exclusive, null, null);
        }

        /** A new regular file whose contents are to be in a given cluster. */
        public static Create fileIn(EntryName entry, int mode, ClusterId home) {
            return new Create(
                    entry, InodeType.REGULAR, mode & PERMISSIONS, 0, NO_TARGET, /* exclusive= */ true, home, null);
        }

        public static Create directory(EntryName entry, int mode) {
            return new Create(
                    entry, InodeType.DIRECTORY, mode & PERMISSIONS, 0, NO_TARGET, /* exclusive= */ true, null, null);
        }

        /** A directory among the transfers, for a tree that will be moved to {@code destination}. */
        public static Create stagingDirectory(Name name, int mode, InodeId destination) {
            return new Create(
                    new EntryName(InodeId.TRANSFERS, name),
                    InodeType.DIRECTORY,
                    mode & PERMISSIONS,
                    0,
                    NO_TARGET,
                    /* exclusive= */ true,
                    null,
                    destination);
        }

        /** The mode includes the type bits, as in mknod(2). */
        public static Create node(EntryName entry, int mode, long device) {
            return new Create(
                    entry,
                    InodeType.ofMode(mode),
                    mode & PERMISSIONS,
                    device,
                    NO_TARGET,
                    /* exclusive= */ true,
                    null,
                    null);
        }

        public static Create symlink(EntryName entry, byte[] target) {
            return new Create(entry, InodeType.SYMLINK, SYMLINK_MODE, 0, target, /* exclusive= */ true, null, null);
        }

        @Override
        public boolean isNamed() {
            return true;
        }
    }

    /**
     * open(2) with O_TMPFILE: a regular file without a name, an orphan of the session from the start.
     *
     * @param parent the group and default ACL are inherited from it
     * @param mode as in {@link Create}
     * @param staysUnnamed O_EXCL: it never gets a name
     * @param home the cluster for its contents; null leaves the choice to the supernode
     * @param policy that of a file that it will replace, or the default
     */
    record CreateUnnamed(
            InodeId parent,
            int mode,
            boolean staysUnnamed,
            @Nullable ClusterId home,
            StoragePolicy policy) implements OfInodes {
        public CreateUnnamed(InodeId parent, int mode, boolean staysUnnamed) {
            this(parent, mode, staysUnnamed, null, StoragePolicy.DEFAULT);
        }

        public CreateUnnamed {
            mode &= PERMISSIONS;
        }
    }

    /** link(2). */
    record Link(InodeId inode, EntryName entry) implements OfEntry {
        @Override
        public boolean isNamed() {
            return true;
        }
    }

    /**
     * unlink(2).
     *
     * @param expected unless this is null, the command fails with ESTALE if the entry leads to another inode
     */
    record Unlink(EntryName entry, @Nullable InodeId expected) implements OfEntry {
        public Unlink(EntryName entry) {
            this(entry, null);
        }

        @Override
        public boolean isNamed() {
            return false;
        }
    }

    /**
     * rmdir(2).
     *
     * @param onlyPlain the command fails with ENOTEMPTY if the directory has settings of its own
     */
    record RemoveDirectory(EntryName entry, boolean onlyPlain) implements OfEntry {
        public RemoveDirectory(EntryName entry) {
            this(entry, /* onlyPlain= */ false);
        }

        @Override
        public boolean isNamed() {
            return false;
        }
    }

    /**
     * renameat2(2), of {@code from} to {@code entry}.
     *
     * @param expected unless this is null, the command fails with ESTALE if {@code entry} does not lead to this inode
     */
    record Rename(
            EntryName from,
            EntryName entry,
            RenameMode mode,
            @Nullable InodeId expected) implements OfEntry {
        public Rename(EntryName from, EntryName entry, RenameMode mode) {
            this(from, entry, mode, null);
        }

        @Override
        public boolean isNamed() {
            return true;
        }

        /**
         * The source may still exist after a rename onto a hard link of the same inode, an exchange, or a rename with a
         * whiteout.
         */
        @Override
        public Optional<EntryName> source() {
            return Optional.of(from);
        }
    }

    /** chmod, chown, chattr, and the times of inodes other than regular files. Absent values stay unchanged. */
    record SetIdentity(
            InodeId inode,
            OptionalInt mode,
            OptionalInt uid,
            OptionalInt gid,
            TimeChange atime,
            TimeChange mtime,
            Optional<InodeFlags> flags)
            implements OfInodes {
        /**
         * Creates the command for a change. The times of a regular file are omitted, because its cluster stores them.
         */
        public static SetIdentity of(InodeId inode, AttributeChange change, boolean withTimes) {
            return new SetIdentity(
                    inode,
                    change.mode(),
                    change.uid(),
                    change.gid(),
                    withTimes ? change.atime() : TimeChange.KEEP,
                    withTimes ? change.mtime() : TimeChange.KEEP,
                    Optional.empty());
        }

        public static SetIdentity flags(InodeId inode, InodeFlags flags) {
            return new SetIdentity(
                    inode,
                    OptionalInt.empty(),
                    OptionalInt.empty(),
                    OptionalInt.empty(),
                    TimeChange.KEEP,
                    TimeChange.KEEP,
                    Optional.of(flags));
        }
    }

    /** setxattr(2). */
    record SetXattr(InodeId inode, byte[] name, byte[] value, XattrMode mode) implements OfInodes {}

    /** removexattr(2). */
    record RemoveXattr(InodeId inode, byte[] name) implements OfInodes {}

    /**
     * Updates the atimes of at most 1000 directories and symlinks. Times never go back, and deleted inodes are skipped.
     * Idempotent.
     */
    record TouchInodes(List<Access> accesses) implements OfInodes {
        public TouchInodes {
            accesses = List.copyOf(accesses);
        }

        /** The time of an inode's last read, in nanoseconds since the epoch. */
        public record Access(InodeId inode, long atimeNanos) {}
    }

    /** The session no longer holds these deleted inodes open. Idempotent. */
    record ReleaseOrphans(long session, List<InodeId> inodes) implements OfInodes {
        public ReleaseOrphans {
            inodes = List.copyOf(inodes);
        }
    }

    /** Mask of the permission bits of a mode. */
    int PERMISSIONS = 07777;
}
