package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.ReleaseOrphansOperation;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RemoveXattrOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.SetXattrOperation;
import io.dbfs.proto.TouchInodesOperation;
import io.dbfs.proto.UnlinkOperation;

/** Converts commands that change the namespace. */
public final class NameCommandCodec {
    private NameCommandCodec() {}

    /** The operation without its id. */
    public static NameOperation.Builder toProto(Caller caller, NameCommand command) {
        NameOperation.Builder operation = NameOperation.newBuilder().setCaller(toProto(caller));
        return command instanceof NameCommand.OfEntry entry
                ? setEntry(operation, caller, entry)
                : setInodes(operation, caller, (NameCommand.OfInodes) command);
    }

    static io.dbfs.proto.Caller toProto(Caller caller) {
        return io.dbfs.proto.Caller.newBuilder()
                .setUid(caller.uid())
                .setGid(caller.gid())
                .setPid(caller.pid())
                .build();
    }

    private static NameOperation.Builder setEntry(
            NameOperation.Builder operation, Caller caller, NameCommand.OfEntry command) {
        long parent = command.entry().parent().value();
        ByteString name = bytes(command.entry().name());
        return switch (command) {
            case NameCommand.Create create ->
                operation.setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(name)
                        .setType(InodeCodec.toProto(create.type()))
                        .setMode(create.mode())
                        .setUmask(caller.umask())
                        .setDevice(create.device())
                        .setSymlinkTarget(ByteString.copyFrom(create.symlinkTarget()))
                        .setHomeCluster(
                                create.home() == null ? 0 : create.home().value())
                        .setPolicySource(
                                create.policySource() == null
                                        ? 0
                                        : create.policySource().value())
                        .setExclusive(create.exclusive()));
            case NameCommand.Link link ->
                operation.setLink(LinkOperation.newBuilder()
                        .setInode(link.inode().value())
                        .setParent(parent)
                        .setName(name));
            case NameCommand.Unlink unlink ->
                operation.setUnlink(UnlinkOperation.newBuilder()
                        .setParent(parent)
                        .setName(name)
                        .setExpectedInode(
                                unlink.expected() == null
                                        ? 0
                                        : unlink.expected().value()));
            case NameCommand.RemoveDirectory removal ->
                operation.setRemoveDirectory(RemoveDirectoryOperation.newBuilder()
                        .setParent(parent)
                        .setName(name)
                        .setOnlyPlain(removal.onlyPlain()));
            case NameCommand.Rename rename ->
                operation.setRename(RenameOperation.newBuilder()
                        .setParent(rename.from().parent().value())
                        .setName(bytes(rename.from().name()))
                        .setNewParent(parent)
                        .setNewName(name)
                        .setNoReplace(rename.mode().keepsTarget())
                        .setExchange(rename.mode() == RenameMode.EXCHANGE)
                        .setWhiteout(rename.mode().leavesWhiteout())
                        .setExpectedTarget(
                                rename.expected() == null
                                        ? 0
                                        : rename.expected().value()));
        };
    }

    private static NameOperation.Builder setInodes(
            NameOperation.Builder operation, Caller caller, NameCommand.OfInodes command) {
        return switch (command) {
            case NameCommand.CreateUnnamed create -> {
                CreateUnnamedOperation.Builder unnamed = CreateUnnamedOperation.newBuilder();
                PolicyCodec.disks(create.policy()).ifPresent(unnamed::setDisks);
                PolicyCodec.erasure(create.policy()).ifPresent(unnamed::setErasure);
                yield operation.setCreateUnnamed(unnamed.setParent(
                                create.parent().value())
                        .setMode(create.mode())
                        .setUmask(caller.umask())
                        .setStaysUnnamed(create.staysUnnamed())
                        .setReplicas(create.policy().replicas())
                        .setHomeCluster(
                                create.home() == null ? 0 : create.home().value()));
            }
            case NameCommand.SetIdentity set -> operation.setSetIdentity(toProto(set));
            case NameCommand.SetXattr set ->
                operation.setSetXattr(SetXattrOperation.newBuilder()
                        .setInode(set.inode().value())
                        .setName(ByteString.copyFrom(set.name()))
                        .setValue(ByteString.copyFrom(set.value()))
                        .setMustCreate(set.mode() == XattrMode.CREATE)
                        .setMustReplace(set.mode() == XattrMode.REPLACE));
            case NameCommand.RemoveXattr remove ->
                operation.setRemoveXattr(RemoveXattrOperation.newBuilder()
                        .setInode(remove.inode().value())
                        .setName(ByteString.copyFrom(remove.name())));
            case NameCommand.TouchInodes touch -> {
                TouchInodesOperation.Builder accesses = TouchInodesOperation.newBuilder();
                touch.accesses()
                        .forEach(access -> accesses.addAccessesBuilder()
                                .setInode(access.inode().value())
                                .setAtimeNanos(access.atimeNanos()));
                yield operation.setTouch(accesses);
            }
            case NameCommand.ReleaseOrphans release -> {
                ReleaseOrphansOperation.Builder orphans =
                        ReleaseOrphansOperation.newBuilder().setSession(release.session());
                release.inodes().forEach(inode -> orphans.addInodes(inode.value()));
                yield operation.setReleaseOrphans(orphans);
            }
        };
    }

    private static SetIdentityOperation toProto(NameCommand.SetIdentity change) {
        SetIdentityOperation.Builder set =
                SetIdentityOperation.newBuilder().setInode(change.inode().value());
        change.mode().ifPresent(set::setMode);
        change.uid().ifPresent(set::setUid);
        change.gid().ifPresent(set::setGid);
        change.flags().ifPresent(flags -> set.setFlags(flags.bits()));
        if (change.atime().kind() == TimeChange.Kind.SET) {
            set.setAtimeNanos(change.atime().nanos());
        }
        if (change.mtime().kind() == TimeChange.Kind.SET) {
            set.setMtimeNanos(change.mtime().nanos());
        }
        return set.setAtimeNow(change.atime().kind() == TimeChange.Kind.NOW)
                .setMtimeNow(change.mtime().kind() == TimeChange.Kind.NOW)
                .build();
    }

    /** Wraps the bytes without a copy; the array is not shared. */
    public static ByteString bytes(Name name) {
        return UnsafeByteOperations.unsafeWrap(name.toBytes());
    }
}
