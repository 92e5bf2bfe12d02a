package io.dbfs.supernode.namespace;

import com.google.protobuf.ByteString;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChangedEntry;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Invalidates the caches of mounts after an operation on names. */
final class NameChanges {
    private NameChanges() {}

    /**
     * Sends invalidations for an applied operation; there are none if it failed or changed nothing. Completes when no other mount
     * still serves the old names or permissions from its cache.
     */
    static CompletableFuture<Void> invalidate(
            InvalidationSubscribers subscribers, NameOperation operation, NameOutcome outcome) {
        if (Refusals.refused(outcome.getRefusal()) || (operation.hasCreate() && !outcome.getCreated())) {
            return CompletableFuture.completedFuture(null);
        }
        if (changesPermissions(operation)) {
            Inode inode = outcome.getInode();
            return subscribers.permissionsChanged(
                    inode.getId(), inode.getParent(), operation.getOp().getClient());
        }
        List<Long> inodes = new ArrayList<>(1 + outcome.getAlsoChangedCount());
        // No mount can have cached a new inode.
        if (outcome.hasInode() && !operation.hasCreate()) {
            inodes.add(outcome.getInode().getId());
        }
        outcome.getAlsoChangedList().stream().map(Inode::getId).forEach(inodes::add);
        List<ChangedEntry> entries = entries(operation);
        boolean makesName = operation.hasCreate() || operation.hasLink() || operation.hasRename();
        // The new name is the last entry.
        List<Long> extended =
                makesName ? List.of(entries.get(entries.size() - 1).getParent()) : List.of();
        return subscribers.namesChanged(
                inodes, entries, extended, operation.getOp().getClient());
    }

    /** All extended attributes count, because mounts cache that an inode has none, and so no ACL. */
    private static boolean changesPermissions(NameOperation operation) {
        SetIdentityOperation set = operation.getSetIdentity();
        return set.hasMode()
                || set.hasUid()
                || set.hasGid()
                || set.hasFlags()
                || operation.hasSetXattr()
                || operation.hasRemoveXattr();
    }

    /** The inodes that the client caches from an outcome. */
    static List<Long> inodes(NameOutcome outcome) {
        List<Long> inodes = new ArrayList<>(1 + outcome.getAlsoChangedCount());
        if (outcome.hasInode()) {
            inodes.add(outcome.getInode().getId());
        }
        outcome.getAlsoChangedList().forEach(inode -> inodes.add(inode.getId()));
        return inodes;
    }

    /** The directories whose entries an operation changes. */
    static List<Long> directories(NameOperation operation) {
        return entries(operation).stream().map(ChangedEntry::getParent).toList();
    }

    private static List<ChangedEntry> entries(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case CREATE ->
                List.of(entry(
                        operation.getCreate().getParent(), operation.getCreate().getName()));
            case LINK ->
                List.of(entry(
                        operation.getLink().getParent(), operation.getLink().getName()));
            case UNLINK ->
                List.of(entry(
                        operation.getUnlink().getParent(), operation.getUnlink().getName()));
            case REMOVE_DIRECTORY ->
                List.of(entry(
                        operation.getRemoveDirectory().getParent(),
                        operation.getRemoveDirectory().getName()));
            case RENAME ->
                List.of(
                        entry(
                                operation.getRename().getParent(),
                                operation.getRename().getName()),
                        entry(
                                operation.getRename().getNewParent(),
                                operation.getRename().getNewName()));
            case CREATE_UNNAMED, SET_IDENTITY, SET_XATTR, REMOVE_XATTR, RELEASE_ORPHANS, TOUCH, OPERATION_NOT_SET ->
                List.of();
        };
    }

    private static ChangedEntry entry(long parent, ByteString name) {
        return ChangedEntry.newBuilder().setParent(parent).setName(name).build();
    }
}
