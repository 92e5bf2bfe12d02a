package io.dbfs.s3.store;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.access.XattrRules;
import java.util.List;
import java.util.Optional;

/** Creates the directories of copies. */
record LimitedDirectories(UserTree tree) {
    /** Creates a directory that admits no reader whom one of the limits excludes. */
    Attributes create(Attributes parent, Name name, List<ObjectPermissions> limits) {
        return make(parent, name, restricted(parent, limits));
    }

    /** As {@link #create}, for a directory that is removed with its last key. */
    Attributes createImplicit(Attributes parent, Name name, List<ObjectPermissions> limits) {
        Optional<ObjectPermissions> restricted = restricted(parent, limits);
        Attributes created = make(parent, name, restricted);
        ObjectRecords.markCreated(tree, created, restricted);
        return created;
    }

    /** Returns the permissions of a new subdirectory, unless the limits allow the usual ones. */
    private Optional<ObjectPermissions> restricted(Attributes parent, List<ObjectPermissions> limits) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        ObjectPermissions usual = inheritedPermissions(parent);
        return Optional.of(usual.limitedByAll(limits, tree.user())).filter(limited -> !limited.isSameAs(usual));
    }

    private Attributes make(Attributes parent, Name name, Optional<ObjectPermissions> restricted) {
        return restricted.isPresent() ? createWith(parent, name, restricted.get()) : tree.makeDirectory(parent, name);
    }

    /** The directory is private until it has its permissions. */
    private Attributes createWith(Attributes parent, Name name, ObjectPermissions permissions) {
        Attributes created = tree.makePrivateDirectory(parent, name);
        try {
            permissions.applyTo(tree, created, Optional.empty());
        } catch (FsException e) {
            if (e.errno() == Errno.EDQUOT) {
                // A repeated copy would find the directory, and leave it private.
                var _ = tree.removeIfEmpty(parent, name, created);
            }
            throw e;
        }
        return tree.attributes(created.inode());
    }

    /** Returns the permissions that a new subdirectory gets unless it is private. */
    private ObjectPermissions inheritedPermissions(Attributes parent) {
        Optional<PosixAcl> defaults = Optional.ofNullable(
                        tree.xattrs(parent.inode()).get(XattrRules.DEFAULT_ACL.toStringUtf8()))
                .map(value -> PosixAcl.parse(ByteString.copyFrom(value)));
        return new ObjectPermissions(
                tree.user().uid(),
                (parent.mode() & SetIdRules.SET_GROUP_ID) == 0 ? tree.user().gid() : parent.gid(),
                defaults.map(PosixAcl::permissions).orElse(UserTree.DIRECTORY_MODE & ~UserTree.UMASK),
                defaults.filter(acl -> !acl.isMode()));
    }
}
