package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Inode;
import io.dbfs.proto.SetXattrOperation;
import java.util.Map;
import java.util.Optional;

/** setxattr(2). */
record SetXattr(SetXattrOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        ByteString name = checkedName(request.getName());
        if (request.getValue().size() > NamesLimits.XATTR_VALUE_BYTES_MAX) {
            throw new FsException(
                    Errno.E2BIG,
                    "xattr of " + request.getValue().size() + " bytes (expected: <= "
                            + NamesLimits.XATTR_VALUE_BYTES_MAX + ")");
        }
        InodeId id = InodeId.of(request.getInode());
        Inode.Builder inode = transaction.edit(id);
        Protection.of(inode).requireNone();
        Map<ByteString, ByteString> xattrs = transaction.reader().xattrs(id);
        requireFlags(xattrs.containsKey(name));
        Optional<ByteString> value = AccessLists.isName(name)
                ? AccessLists.accept(inode, name, request.getValue())
                : Optional.of(request.getValue());
        if (value.isPresent()) {
            xattrs.put(name, value.get());
            requireRoom(xattrs);
            NamesTables.XATTRS.put(transaction.state(), Name.of(id, name), value.get());
        } else if (xattrs.remove(name) != null) {
            NamesTables.XATTRS.delete(transaction.state(), Name.of(id, name));
        }
        Capability.updateFlags(inode, xattrs);
        transaction.updateCtime(inode);
        PublishedChanges.xattrs(transaction, inode);
        return Result.of(inode);
    }

    /** Returns the name if an xattr may have it; ERANGE, as Linux does. */
    static ByteString checkedName(ByteString name) {
        if (name.isEmpty() || name.size() > NamesLimits.XATTR_NAME_BYTES_MAX) {
            throw new FsException(
                    Errno.ERANGE,
                    "xattr name of " + name.size() + " bytes (expected: 1 to " + NamesLimits.XATTR_NAME_BYTES_MAX
                            + ")");
        }
        for (byte b : name) {
            if (b == 0) {
                throw new FsException(Errno.EINVAL, "xattr name contains NUL");
            }
        }
        return name;
    }

    private void requireFlags(boolean exists) {
        if (exists && request.getMustCreate()) {
            throw new FsException(Errno.EEXIST);
        }
        if (!exists && request.getMustReplace()) {
            throw new FsException(Errno.ENODATA);
        }
    }

    private static void requireRoom(Map<ByteString, ByteString> xattrs) {
        int listBytes = 0;
        int valueBytes = 0;
        for (Map.Entry<ByteString, ByteString> xattr : xattrs.entrySet()) {
            listBytes += xattr.getKey().size() + 1;
            valueBytes += xattr.getValue().size();
        }
        if (listBytes > NamesLimits.XATTR_LIST_BYTES_MAX || valueBytes > NamesLimits.XATTR_TOTAL_BYTES_MAX) {
            throw new FsException(
                    Errno.ENOSPC,
                    "xattrs of an inode: " + listBytes + " bytes of names and " + valueBytes
                            + " of values (expected: <= " + NamesLimits.XATTR_LIST_BYTES_MAX + " and "
                            + NamesLimits.XATTR_TOTAL_BYTES_MAX + ")");
        }
    }
}
