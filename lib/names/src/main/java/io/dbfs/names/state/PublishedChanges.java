package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.DirectoryAccess;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.InodeOrBuilder;
import io.dbfs.proto.InodeType;

/** Writes the changes of operations to the change log. Each method is called after its change. */
public final class PublishedChanges {
    private static final ByteString ACCESS_ACL = ByteString.copyFromUtf8("system.posix_acl_access");

    private PublishedChanges() {}

    /** An inode has a first or a further name. */
    public static void named(
            NamesTransaction transaction, InodeOrBuilder parent, ByteString name, InodeOrBuilder inode) {
        boolean first = inode.getLinkCount() == 1 || isDirectory(inode);
        publish(
                transaction,
                of(first ? ChangeKind.CREATED : ChangeKind.LINKED, inode)
                        .setParent(parent.getId())
                        .setName(name));
    }

    /** A name was removed or is replaced. */
    public static void unlinked(
            NamesTransaction transaction, InodeOrBuilder parent, EntryRecord entry, InodeOrBuilder inode) {
        Change.Builder change = of(ChangeKind.UNLINKED, inode)
                .setParent(parent.getId())
                .setName(entry.getName())
                .setLast(inode.getLinkCount() == 0);
        if (isDirectory(inode) && transaction.state().at().level() >= FeatureLevel.RELEASE_0_3) {
            // A watch needs these to decide who sees earlier changes in the directory.
            DirectoryAccess.Builder access =
                    change.getAccessBuilder().setMode(inode.getMode()).setGid(inode.getGid());
            if (inode.getHasXattrs()) {
                NamesTables.XATTRS
                        .get(transaction.state(), new NamesTables.Name(inode.getId(), ACCESS_ACL))
                        .ifPresent(access::setAcl);
            }
        }
        publish(transaction, change);
    }

    /** A name was moved. */
    public static void renamed(
            NamesTransaction transaction,
            InodeOrBuilder parent,
            EntryRecord entry,
            InodeOrBuilder newParent,
            ByteString newName,
            InodeOrBuilder inode) {
        publish(
                transaction,
                of(ChangeKind.RENAMED, inode)
                        .setOldParent(parent.getId())
                        .setOldName(entry.getName())
                        .setParent(newParent.getId())
                        .setName(newName));
    }

    /** Mode, owner, flags, access list or times of an inode have changed. */
    public static void attributes(NamesTransaction transaction, InodeOrBuilder inode) {
        publish(transaction, of(ChangeKind.ATTRIBUTES, inode));
    }

    public static void xattrs(NamesTransaction transaction, InodeOrBuilder inode) {
        publish(transaction, of(ChangeKind.XATTRS, inode));
    }

    private static Change.Builder of(ChangeKind kind, InodeOrBuilder inode) {
        return Change.newBuilder()
                .setKind(kind)
                .setInode(inode.getId())
                .setType(inode.getType())
                .setUid(inode.getUid());
    }

    private static boolean isDirectory(InodeOrBuilder inode) {
        return inode.getType() == InodeType.DIRECTORY;
    }

    private static void publish(NamesTransaction transaction, Change.Builder change) {
        transaction.state().publish(change);
    }
}
