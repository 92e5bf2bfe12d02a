package io.dbfs.client.operations;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem.XattrMode;
import java.util.List;

/** Extended attributes. The kernel reads one before every write, so inodes without any are answered from the cache. */
public final class XattrOperations {
    private static final byte[] CAPABILITY = XattrRules.CAPABILITY.toByteArray();

    private final NamesClient names;
    private final NameOperations operations;
    private final AttributeService stats;

    public XattrOperations(NamesClient names, NameOperations operations, AttributeService stats) {
        this.names = names;
        this.operations = operations;
        this.stats = stats;
    }

    public byte[] get(Caller caller, InodeId inode, byte[] name) {
        if (!stats.hasXattrs(inode)) {
            throw new FsException(Errno.ENODATA);
        }
        return names.getXattr(caller, inode, name);
    }

    public List<byte[]> list(Caller caller, InodeId inode) {
        if (!stats.hasXattrs(inode)) {
            return List.of();
        }
        return names.listXattrs(caller, inode);
    }

    public void set(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        operations.execute(caller, new NameCommand.SetXattr(inode, name, value, mode));
    }

    /** Removes security.capability, if it is still there. */
    void dropCapability(Caller caller, InodeId inode) {
        try {
            remove(caller, inode, CAPABILITY);
        } catch (FsException e) {
            if (e.errno() != Errno.ENODATA && e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
    }

    public void remove(Caller caller, InodeId inode, byte[] name) {
        operations.execute(caller, new NameCommand.RemoveXattr(inode, name));
    }
}
