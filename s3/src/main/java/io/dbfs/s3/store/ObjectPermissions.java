package io.dbfs.s3.store;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.access.XattrRules;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The permissions of a file or directory, and how they carry over to its replacement or copy.
 *
 * @param mode the nine permission bits
 * @param acl consistent with the mode
 */
public record ObjectPermissions(int uid, int gid, int mode, Optional<PosixAcl> acl) {
    private static final int OWNER = 0700;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int ALL = OWNER | GROUP | OTHERS;

    static ObjectPermissions of(UserTree tree, Attributes inode) {
        return new ObjectPermissions(
                inode.uid(),
                inode.gid(),
                inode.mode() & ALL,
                tree.permissions().of(inode).acl().get());
    }

    /** The permission bits of the users that the ACL names. */
    public Map<Integer, Integer> users() {
        return acl.map(PosixAcl::users).orElse(Map.of());
    }

    /** The permission bits of the owning group and of those that the ACL names. */
    public Map<Integer, Integer> groups() {
        return acl.map(list -> list.groups(gid)).orElse(Map.of(gid, (mode & GROUP) >> 3));
    }

    /** The permission bits of everyone else. */
    public int others() {
        return mode & OTHERS;
    }

    public boolean isPrivate() {
        return (mode & ~OWNER) == 0;
    }

    boolean isReadableByAll() {
        return (common() & Permissions.READ) != 0;
    }

    /** The permission bits that every user other than the owner has. */
    private int common() {
        return Stream.concat(users().values().stream(), groups().values().stream())
                .reduce(others(), (first, second) -> first & second);
    }

    /** Removes the permissions of everyone but the owner. */
    ObjectPermissions ownerOnly() {
        return withMode(mode & OWNER);
    }

    /** Returns the limit that a directory puts on the files below it, which only users with search permission can read. */
    ObjectPermissions forContents() {
        return new ObjectPermissions(
                uid,
                gid,
                (ifSearchable(mode >> 6) << 6) | (ifSearchable(mode >> 3) << 3) | ifSearchable(mode),
                acl.map(list -> list.map(ObjectPermissions::ifSearchable)));
    }

    private static int ifSearchable(int bits) {
        return (bits & Permissions.EXECUTE) == 0 ? 0 : (bits & OTHERS) | Permissions.READ;
    }

    boolean isSameAs(ObjectPermissions other) {
        return uid == other.uid
                && gid == other.gid
                && mode == other.mode
                && aclBytes().equals(other.aclBytes());
    }

    ObjectPermissions withMode(int newMode) {
        return new ObjectPermissions(uid, gid, newMode, acl.map(list -> list.withMode(newMode)));
    }

    /** Returns what a new file with these permissions gets if it replaces another. Only root keeps the owner, unless the file is private. */
    ObjectPermissions replacing(ObjectPermissions old, ServiceUser user, boolean isPrivate) {
        ObjectPermissions kept = mayUseGroupOf(old, user)
                ? new ObjectPermissions(user.isRoot() && !isPrivate ? old.uid : uid, old.gid, old.mode, old.acl)
                : old.withOwners(uid, gid);
        return isPrivate ? kept.ownerOnly() : kept;
    }

    /** If the group changes, neither the members of the former group nor those of the new one gain a permission. */
    private ObjectPermissions withOwners(int newUid, int newGid) {
        if (newGid == gid) {
            return new ObjectPermissions(newUid, gid, mode, acl);
        }
        Optional<PosixAcl> kept = acl.map(PosixAcl::forAnotherGroup);
        return new ObjectPermissions(
                newUid, newGid, kept.map(PosixAcl::permissions).orElse(AccessRules.modeForAnotherGroup(mode)), kept);
    }

    ObjectPermissions limitedByAll(List<ObjectPermissions> sources, ServiceUser user) {
        ObjectPermissions limited = this;
        for (ObjectPermissions source : sources) {
            limited = limited.limitedBy(source, user);
        }
        return limited;
    }

    /** Returns permissions that admit no reader whom either these or those of a copy's source exclude. */
    private ObjectPermissions limitedBy(ObjectPermissions source, ServiceUser user) {
        if (source.isReadableByAll()) {
            return this;
        }
        if (uid != user.uid() && uid != source.uid) {
            // Root replaces the file of a user who may not be allowed to read the source.
            return new ObjectPermissions(user.uid(), gid, mode, acl).limitedBy(source, user);
        }
        ObjectPermissions narrowed = withMode(mode & (source.mode | OWNER));
        Optional<PosixAcl> shared = acl.flatMap(own ->
                source.withMode(source.mode | OWNER).withOwners(uid, gid).acl.flatMap(own::intersection));
        if (shared.isPresent()) {
            // Usually both have inherited one default ACL, possibly with the groups of different creators.
            narrowed = new ObjectPermissions(uid, gid, shared.get().permissions(), shared);
        } else if (!narrowed.isPrivate() && (gid != source.gid || acl.isPresent() || source.acl.isPresent())) {
            // The source names other users or groups. They get no more than everyone would have here.
            narrowed = mayUseGroupOf(source, user)
                    ? new ObjectPermissions(uid, source.gid, source.mode, source.acl)
                            .withMode((mode & OWNER) | (source.mode & (common() << 3 | common())))
                    : ownerOnly();
        }
        // With an empty mask, the users that an ACL excludes would count as others.
        return (narrowed.mode & GROUP) == 0 ? ownerOnly() : narrowed;
    }

    /** Other users must not charge a file to the quota of that group. */
    private boolean mayUseGroupOf(ObjectPermissions other, ServiceUser user) {
        return gid == other.gid
                || user.uid() == other.uid
                || user.fileUser().actsAsMember(other.gid)
                || AccessRules.allows(
                        user.fileUser(),
                        new InodeAccess(InodeType.REGULAR, other.mode, other.uid, other.gid, other::acl),
                        Permissions.WRITE);
    }

    Optional<ByteString> aclBytes() {
        return acl.map(PosixAcl::toBytes);
    }

    /** Gives them to a new file or directory. Only differences cost a commit. */
    void applyTo(UserTree tree, Attributes inode, Optional<Attributes> replaced) {
        ObjectPermissions before = of(tree, inode);
        if (!aclBytes().equals(before.withMode(mode).aclBytes())) {
            String name = XattrRules.ACCESS_ACL.toStringUtf8();
            // The mode changes only together with the group.
            withMode(before.mode)
                    .aclBytes()
                    .ifPresentOrElse(
                            value -> tree.setXattr(inode.inode(), name, value.toByteArray()),
                            () -> tree.removeXattr(inode.inode(), name));
        }
        if (uid != before.uid || gid != before.gid || mode != before.mode) {
            AttributeChange change =
                    AttributeChange.NONE.withUid(uid).withGid(gid).withMode((inode.mode() & ~ALL) | mode);
            Attributes _ = tree.fileSystem()
                    .quotas()
                    .changeOwners(inode, uid, gid, replaced, () -> tree.change(inode, change));
        }
    }

    /** As {@code chmod go=}, which also masks the entries of an ACL. Requires ownership. */
    static void makePrivate(UserTree tree, Attributes inode) {
        tree.permissions().requireLive(inode);
        tree.requireOwner(inode);
        if ((inode.mode() & (GROUP | OTHERS)) != 0) {
            tree.change(inode, AttributeChange.NONE.withMode(inode.mode() & ~(GROUP | OTHERS)));
        }
    }
}
