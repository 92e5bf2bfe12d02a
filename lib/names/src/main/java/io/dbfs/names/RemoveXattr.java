package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Inode;
import io.dbfs.proto.RemoveXattrOperation;
import java.util.Map;

/** removexattr(2). */
record RemoveXattr(RemoveXattrOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        ByteString name = SetXattr.checkedName(request.getName());
        InodeId id = InodeId.of(request.getInode());
        Inode.Builder inode = transaction.edit(id);
        if (name.equals(Capability.NAME)) {
            // An append to an append-only file has to remove its capabilities.
            Protection.of(inode).requireMutable();
        } else {
            Protection.of(inode).requireNone();
        }
        Map<ByteString, ByteString> xattrs = transaction.reader().xattrs(id);
        if (xattrs.remove(name) == null) {
            throw new FsException(Errno.ENODATA);
        }
        NamesTables.XATTRS.delete(transaction.state(), Name.of(id, name));
        Capability.updateFlags(inode, xattrs);
        transaction.updateCtime(inode);
        PublishedChanges.xattrs(transaction, inode);
        return Result.of(inode);
    }
}
