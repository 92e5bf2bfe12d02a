package io.dbfs.s3.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.common.fs.ObjectAccess.SortedEntry;
import io.dbfs.common.fs.ObjectAccess.SortedPage;
import io.dbfs.services.GatewayFiles;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The filesystem as one user may use it. It never follows a symbolic link, so no path leaves the directory that it starts in. */
public record UserTree(GatewayFiles gateway, ServiceUser user) {
    /** Unless a default ACL applies, new files get the mode 0644, and new directories 0755. */
    static final int UMASK = 022;

    static final int DIRECTORY_MODE = 0777;
    /** The mode for buckets and for the ACL "private". Unlike a umask, it also limits a default ACL. */
    private static final int PRIVATE_DIRECTORY_MODE = 0700;

    private static final int PAGE_ENTRIES = 1000;

    FileSystem fileSystem() {
        return gateway.fileSystem();
    }

    Permissions permissions() {
        return new Permissions(fileSystem());
    }

    Caller creator() {
        return user.caller().withUmask(UMASK);
    }

    /** Returns an entry of a directory that the user may search. */
    Optional<Attributes> lookup(Attributes directory, Name name) {
        permissions().require(user, directory, Permissions.EXECUTE);
        return DirectoryWalk.lookup(fileSystem(), directory.inode(), name);
    }

    Optional<Attributes> lookupDirectory(Attributes directory, Name name) {
        return lookup(directory, name).filter(UserTree::isDirectory);
    }

    static boolean isDirectory(Attributes entry) {
        return entry.type() == InodeType.DIRECTORY;
    }

    void requireListable(Attributes directory) {
        permissions().require(user, directory, Permissions.READ | Permissions.EXECUTE);
    }

    Attributes makeDirectory(Attributes parent, Name name) {
        return makeWithMode(parent, name, DIRECTORY_MODE);
    }

    /** Creates a directory that only its owner can use. */
    Attributes makePrivateDirectory(Attributes parent, Name name) {
        return makeWithMode(parent, name, PRIVATE_DIRECTORY_MODE);
    }

    private Attributes makeWithMode(Attributes parent, Name name, int mode) {
        permissions().requireCreate(user, parent);
        try (References references = new References(fileSystem())) {
            return references.add(fileSystem().makeDirectory(creator(), parent.inode(), name, mode));
        }
    }

    /** Removes a directory if it is empty, and returns whether it is gone. */
    boolean removeIfEmpty(Attributes parent, Name name, Attributes directory) {
        permissions().requireRemovable(user, parent, directory);
        try {
            fileSystem().removeDirectory(user.caller(), parent.inode(), name);
            return true;
        } catch (FsException e) {
            return switch (e.errno()) {
                case ENOENT -> true;
                case ENOTEMPTY -> false;
                default -> throw e;
            };
        }
    }

    /** Checks a change of the metadata or tags of an existing file or directory. */
    void requireAttributesWritable(Attributes inode) {
        permissions().requireLive(inode);
        XattrRules.requireWrite(user.fileUser(), permissions().of(inode), ByteString.copyFromUtf8("user."));
    }

    void requireOwner(Attributes inode) {
        AccessRules.requireOwner(user.fileUser(), permissions().of(inode));
    }

    Attributes attributes(InodeId inode) {
        return fileSystem().getAttributes(Caller.ROOT, inode, Optional.empty());
    }

    @CanIgnoreReturnValue
    Attributes change(Attributes inode, AttributeChange change) {
        return fileSystem().setAttributes(user.caller(), inode.inode(), Optional.empty(), change);
    }

    Map<String, byte[]> xattrs(InodeId inode) {
        return fileSystem().objects().xattrs(inode);
    }

    void setXattr(InodeId inode, String name, byte[] value) {
        fileSystem()
                .setXattr(
                        user.caller(),
                        inode,
                        name.getBytes(StandardCharsets.UTF_8),
                        value,
                        XattrMode.CREATE_OR_REPLACE);
    }

    /** Sets an extended attribute unless it exists, atomically. */
    void addXattr(InodeId inode, String name, byte[] value) {
        try {
            fileSystem().setXattr(user.caller(), inode, name.getBytes(StandardCharsets.UTF_8), value, XattrMode.CREATE);
        } catch (FsException e) {
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
        }
    }

    /** Removes an extended attribute, and returns whether it existed. */
    @CanIgnoreReturnValue
    boolean removeXattr(InodeId inode, String name) {
        try {
            fileSystem().removeXattr(user.caller(), inode, name.getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (FsException e) {
            if (e.errno() != Errno.ENODATA) {
                throw e;
            }
            return false;
        }
    }

    /** Replaces the extended attributes whose names are {@code affected}, one at a time. */
    void replaceXattrs(InodeId inode, Predicate<String> affected, Map<String, byte[]> wanted) {
        Set<String> earlier = xattrs(inode).keySet();
        earlier.stream()
                .filter(affected)
                .filter(name -> !wanted.containsKey(name))
                .forEach(name -> removeXattr(inode, name));
        wanted.forEach((name, value) -> setXattr(inode, name, value));
    }

    /** Passes the entries of a directory to a visitor in the order of their keys, with one extended attribute, until it returns false. */
    void scan(InodeId directory, String from, String xattr, Predicate<SortedEntry> visitor) {
        scan(directory, from, xattr, PAGE_ENTRIES, visitor);
    }

    /** The same with a page size. Returns whether the visitor accepted every entry. */
    @CanIgnoreReturnValue
    boolean scan(InodeId directory, String from, String xattr, int pageEntries, Predicate<SortedEntry> visitor) {
        byte[] next = from.getBytes(StandardCharsets.UTF_8);
        while (true) {
            SortedPage page = fileSystem().objects().readSorted(directory, next, pageEntries, List.of(xattr));
            for (SortedEntry entry : page.entries()) {
                if (!visitor.test(entry)) {
                    return false;
                }
            }
            if (page.end()) {
                return true;
            }
            next = KeyOrder.after(
                            KeyOrder.keyOf(page.entries().get(page.entries().size() - 1)))
                    .toByteArray();
        }
    }
}
