package io.dbfs.names;

import io.dbfs.common.InodeId;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.SessionId;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.StorageClass;

/** open(O_TMPFILE). */
record CreateUnnamed(StampedNameOperation stamped, HomeChoice home) implements Operation {
    private static final int PERMISSIONS = 07777;

    @Override
    public Result apply(NamesTransaction transaction) {
        CreateUnnamedOperation request = stamped.getOperation().getCreateUnnamed();
        // The directory gets no entry and does not change.
        Inode.Builder parent = transaction.directory(InodeId.of(request.getParent())).toBuilder();
        Protection.of(parent).requireMutable();
        Inode.Builder inode = Create.owned(
                        transaction.create(InodeType.REGULAR),
                        parent,
                        stamped.getOperation().getCaller())
                .setMode(request.getMode() & PERMISSIONS)
                .setHomeCluster(home.in(parent).value())
                .setLinkCount(0);
        SetStorageClass.inherit(parent, inode);
        if (request.getReplicas() > inode.getStorageClass().getReplicas()
                && transaction.state().at().level() >= FeatureLevel.RELEASE_0_4) {
            ReplicaLimits.requireValid(request.getReplicas());
            inode.getStorageClassBuilder().setReplicas(request.getReplicas());
        }
        if ((request.hasDisks() || request.hasErasure())
                && transaction.state().at().level() >= FeatureLevel.RELEASE_0_4) {
            StorageClass inherited = inode.getStorageClass();
            inode.setStorageClass(StorageClasses.withErasure(
                    StorageClasses.of(
                            inherited.getReplicas(), inherited.hasDisks() ? inherited.getDisks() : request.getDisks()),
                    inherited.hasErasure() ? inherited.getErasure() : request.getErasure()));
        }
        AccessLists.inherit(transaction, parent, inode, request.getUmask());
        Orphans.begin(
                transaction,
                inode.build(),
                parent.getId(),
                new SessionId(stamped.getSession()),
                !request.getStaysUnnamed());
        return Result.ofCreated(inode);
    }
}
