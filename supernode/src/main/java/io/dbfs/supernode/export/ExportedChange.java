package io.dbfs.supernode.export;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Caller;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.Squash;
import io.dbfs.proto.TouchInodesOperation;
import java.util.List;

/** Admits changes of names and attributes by a caller that is limited to an export. */
public final class ExportedChange {
    private ExportedChange() {}

    /**
     * The operation as it may be applied: with the anonymous user in place of a squashed one.
     *
     * @throws FsException ESTALE outside of the export; EROFS, EPERM, EACCES by its rules
     */
    public static NameOperation admit(ExportScope scope, NamesReader names, NameOperation operation) {
        scope.requireSession(operation.getOp().getClient());
        if (operation.hasReleaseOrphans()) {
            scope.requireSession(operation.getReleaseOrphans().getSession());
            return operation;
        }
        if (operation.hasTouch()) {
            return touch(scope, operation);
        }
        inodes(operation).forEach(scope::require);
        ExportRules rules = scope.rules();
        if (rules.getReadOnly()) {
            throw new FsException(Errno.EROFS, "the export is read-only");
        }
        if (rules.getNoDelete() && removes(names, operation)) {
            throw new FsException(Errno.EPERM, "the export does not allow removing files");
        }
        if (!isSquashed(rules, operation.getCaller())) {
            return operation;
        }
        return new AnonymousUser(names, rules)
                .admit(operation)
                .setCaller(operation.getCaller().toBuilder()
                        .setUid(rules.getAnonymousUid())
                        .setGid(rules.getAnonymousGid()))
                .build();
    }

    private static boolean isSquashed(ExportRules rules, Caller caller) {
        return rules.getSquash() == Squash.SQUASH_ALL
                || (rules.getSquash() == Squash.SQUASH_ROOT && caller.getUid() == 0);
    }

    /** Restricts an atime update to the inodes within the export. */
    private static NameOperation touch(ExportScope scope, NameOperation operation) {
        List<TouchInodesOperation.Access> within = scope.rules().getReadOnly()
                ? List.of()
                : operation.getTouch().getAccessesList().stream()
                        .filter(access -> access.getInode() != 0 && scope.contains(new InodeId(access.getInode())))
                        .toList();
        return operation.toBuilder()
                .setTouch(TouchInodesOperation.newBuilder().addAllAccesses(within))
                .build();
    }

    /** Whether a name is gone afterwards, or leads to another inode. */
    private static boolean removes(NamesReader names, NameOperation operation) {
        if (operation.hasUnlink() || operation.hasRemoveDirectory()) {
            return true;
        }
        RenameOperation rename = operation.getRename();
        return operation.hasRename()
                && !rename.getExchange()
                && !rename.getNoReplace()
                // If the source is missing, this is a retry, and the new name already refers to the renamed file.
                && names.entry(InodeId.of(rename.getParent()), rename.getName()).isPresent()
                && names.entry(InodeId.of(rename.getNewParent()), rename.getNewName())
                        .isPresent();
    }

    /** Every inode that an operation names. */
    private static List<Long> inodes(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case CREATE -> List.of(operation.getCreate().getParent());
            case CREATE_UNNAMED -> List.of(operation.getCreateUnnamed().getParent());
            case LINK ->
                List.of(operation.getLink().getInode(), operation.getLink().getParent());
            case UNLINK -> List.of(operation.getUnlink().getParent());
            case REMOVE_DIRECTORY -> List.of(operation.getRemoveDirectory().getParent());
            case RENAME ->
                List.of(operation.getRename().getParent(), operation.getRename().getNewParent());
            case SET_IDENTITY -> List.of(operation.getSetIdentity().getInode());
            case SET_XATTR -> List.of(operation.getSetXattr().getInode());
            case REMOVE_XATTR -> List.of(operation.getRemoveXattr().getInode());
            case TOUCH, RELEASE_ORPHANS -> List.of();
            case OPERATION_NOT_SET -> throw new FsException(Errno.ENOSYS, "unknown operation");
        };
    }
}
