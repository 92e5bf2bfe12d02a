package io.dbfs.supernode.export;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.FileUser;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.access.XattrRules;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.SetIdentityOperationOrBuilder;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the permission rules to changes of names and attributes by a squashed user. The mount's kernel has checked them for another
 * user, or not at all. An instance reads one state.
 */
final class AnonymousUser {
    private final NamesReader names;
    private final FileUser user;

    AnonymousUser(NamesReader names, ExportRules rules) {
        this.names = names;
        this.user = new FileUser(rules.getAnonymousUid(), Set.of(rules.getAnonymousGid()));
    }

    /** Returns whether the user has the permissions {@code wanted} for an inode. */
    boolean may(InodeId inode, int wanted) {
        return AccessRules.allows(user, inode(inode.value()), wanted);
    }

    /** Returns the operation without the set-id bits that the user may not set; fails with EACCES or EPERM. */
    NameOperation.Builder admit(NameOperation operation) {
        NameOperation.Builder admitted = operation.toBuilder();
        switch (operation.getOperationCase()) {
            case CREATE -> create(admitted.getCreateBuilder());
            case CREATE_UNNAMED -> createUnnamed(admitted.getCreateUnnamedBuilder());
            case LINK ->
                AccessRules.requireLink(
                        user,
                        inode(operation.getLink().getInode()),
                        inode(operation.getLink().getParent()));
            case UNLINK ->
                remove(operation.getUnlink().getParent(), operation.getUnlink().getName());
            case REMOVE_DIRECTORY ->
                remove(
                        operation.getRemoveDirectory().getParent(),
                        operation.getRemoveDirectory().getName());
            case RENAME -> rename(operation.getRename());
            case SET_IDENTITY -> setIdentity(admitted.getSetIdentityBuilder());
            case SET_XATTR ->
                setXattr(
                        inode(operation.getSetXattr().getInode()),
                        operation.getSetXattr().getName());
            case REMOVE_XATTR ->
                removeXattr(
                        inode(operation.getRemoveXattr().getInode()),
                        operation.getRemoveXattr().getName());
            case TOUCH, RELEASE_ORPHANS, OPERATION_NOT_SET -> {}
        }
        return admitted;
    }

    private void create(CreateOperation.Builder request) {
        InodeAccess directory = inode(request.getParent());
        InodeType type = type(request.getType());
        if (!request.getExclusive()
                && type == InodeType.REGULAR
                && entry(request.getParent(), request.getName()).isPresent()) {
            AccessRules.require(user, directory, AccessRules.EXECUTE);
        } else {
            AccessRules.requireMakeNode(user, directory, type, request.getDevice());
        }
        request.setMode(SetIdRules.atCreation(user, directory, type, request.getMode()));
    }

    private void createUnnamed(CreateUnnamedOperation.Builder request) {
        InodeAccess directory = inode(request.getParent());
        AccessRules.requireCreate(user, directory);
        request.setMode(SetIdRules.atCreation(user, directory, InodeType.REGULAR, request.getMode()));
    }

    /** A missing name is left to the state machine, because the request may be a retry. */
    private void remove(long parent, ByteString name) {
        InodeAccess directory = inode(parent);
        entry(parent, name)
                .ifPresentOrElse(
                        entry -> AccessRules.requireRemove(user, directory, entry),
                        () -> AccessRules.requireCreate(user, directory));
    }

    private void rename(RenameOperation request) {
        Optional<InodeAccess> moved = entry(request.getParent(), request.getName());
        if (moved.isEmpty()) {
            remove(request.getParent(), request.getName());
            remove(request.getNewParent(), request.getNewName());
            return;
        }
        InodeAccess from = inode(request.getParent());
        Optional<InodeAccess> to = request.getParent() == request.getNewParent()
                ? Optional.empty()
                : Optional.of(inode(request.getNewParent()));
        Optional<InodeAccess> target = entry(request.getNewParent(), request.getNewName());
        if (request.getExchange() && target.isPresent()) {
            AccessRules.requireExchange(user, from, moved.get(), to, target.get());
        } else {
            // The state machine refuses an existing target with EEXIST if the rename does not replace.
            AccessRules.requireRename(user, from, moved.get(), to, request.getNoReplace() ? Optional.empty() : target);
        }
    }

    private void setIdentity(SetIdentityOperation.Builder request) {
        InodeAccess inode = inode(request.getInode());
        AttributeChange change = change(request);
        if (request.hasFlags()) {
            AccessRules.requireSetFlags(user);
        }
        // The mount clears set-id bits with such a request before it writes to a file.
        boolean precedesWrite = inode.type() == InodeType.REGULAR
                && change.equals(AttributeChange.NONE.withMode(SetIdRules.afterWrite(user, inode)));
        if (change.equals(AttributeChange.NONE) || precedesWrite) {
            if (user.actsAsOwner(inode) || AccessRules.allows(user, inode, AccessRules.WRITE)) {
                return;
            }
            AccessRules.requireOwner(user, inode);
        }
        AccessRules.requireChange(user, inode, change);
        SetIdRules.withEffects(user, inode, change).mode().ifPresent(request::setMode);
    }

    private static AttributeChange change(SetIdentityOperationOrBuilder request) {
        AttributeChange change = AttributeChange.NONE
                .withAtime(time(request.getAtimeNow(), request.hasAtimeNanos(), request.getAtimeNanos()))
                .withMtime(time(request.getMtimeNow(), request.hasMtimeNanos(), request.getMtimeNanos()));
        change = request.hasMode() ? change.withMode(request.getMode()) : change;
        change = request.hasUid() ? change.withUid(request.getUid()) : change;
        return request.hasGid() ? change.withGid(request.getGid()) : change;
    }

    private static TimeChange time(boolean now, boolean given, long nanos) {
        if (now) {
            return TimeChange.NOW;
        }
        return given ? TimeChange.to(nanos) : TimeChange.KEEP;
    }

    private void setXattr(InodeAccess inode, ByteString name) {
        XattrRules.requireWrite(user, inode, name);
        // The ACL could make the file a set-group-id program of a foreign group, so the mount clears that bit first.
        if (name.equals(XattrRules.ACCESS_ACL)
                && !inode.isDirectory()
                && SetIdRules.afterChmod(user, inode.gid(), inode.mode()) != inode.mode()) {
            throw new FsException(Errno.EPERM, "the file is set-group-id, and the user is not a member of its group");
        }
    }

    private void removeXattr(InodeAccess inode, ByteString name) {
        if (name.equals(XattrRules.CAPABILITY)) {
            XattrRules.requireDropCapability(user, inode);
        } else {
            XattrRules.requireWrite(user, inode, name);
        }
    }

    private Optional<InodeAccess> entry(long directory, ByteString name) {
        return names.entry(InodeId.of(directory), name).map(entry -> inode(entry.getInode()));
    }

    private InodeAccess inode(long id) {
        Inode inode = names.inode(InodeId.of(id)).orElseThrow(() -> new FsException(Errno.ENOENT));
        return new InodeAccess(
                type(inode.getType()),
                inode.getMode(),
                inode.getUid(),
                inode.getGid(),
                () -> names.xattr(InodeId.of(id), XattrRules.ACCESS_ACL).map(PosixAcl::parse));
    }

    private static InodeType type(io.dbfs.proto.InodeType type) {
        return switch (type) {
            case REGULAR -> InodeType.REGULAR;
            case DIRECTORY -> InodeType.DIRECTORY;
            case SYMLINK -> InodeType.SYMLINK;
            case FIFO -> InodeType.FIFO;
            case SOCKET -> InodeType.SOCKET;
            case CHARACTER_DEVICE -> InodeType.CHARACTER_DEVICE;
            case BLOCK_DEVICE -> InodeType.BLOCK_DEVICE;
            case INODE_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new FsException(Errno.EINVAL, "no inode type");
        };
    }
}
