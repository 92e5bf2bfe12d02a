package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;

/** link(2). Also gives an inode created by O_TMPFILE its first name. */
record Link(LinkOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        ByteString name = Names.checked(request.getName());
        Inode.Builder parent = transaction.editDirectory(InodeId.of(request.getParent()));
        transaction.requireFree(new InodeId(parent.getId()), name);
        InodeId id = InodeId.of(request.getInode());
        Inode before = transaction.get(id);
        requireLinkable(before);
        Protection.of(parent).requireMutable();
        Protection.of(before).requireNone();
        if (before.getLinkCount() == 0) {
            Orphans.adopt(transaction, id);
        }
        Inode.Builder inode = transaction.edit(id);
        transaction.updateCtime(inode).setLinkCount(inode.getLinkCount() + 1);
        transaction.addEntry(parent, name, inode.build());
        PublishedChanges.named(transaction, parent, name, inode);
        return Result.of(inode);
    }

    private static void requireLinkable(Inode inode) {
        if (inode.getType() == InodeType.DIRECTORY) {
            throw new FsException(Errno.EPERM, "link to a directory");
        }
        if (inode.getLinkCount() >= NamesLimits.LINKS_MAX) {
            throw new FsException(
                    Errno.EMLINK, "links: " + inode.getLinkCount() + " (expected: < " + NamesLimits.LINKS_MAX + ")");
        }
    }
}
