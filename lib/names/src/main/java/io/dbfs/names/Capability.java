package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.XattrRules;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.util.Map;

/**
 * A program's capabilities, stored as an extended attribute (capabilities(7)). Like set-user-id, they are removed when the
 * contents or the owner change, even by root.
 */
public final class Capability {
    public static final ByteString NAME = XattrRules.CAPABILITY;

    private Capability() {}

    /** Updates the inode's flags after a change of its xattrs. */
    static void updateFlags(Inode.Builder inode, Map<ByteString, ByteString> xattrs) {
        inode.setHasXattrs(!xattrs.isEmpty()).setHasCapability(xattrs.containsKey(NAME));
    }

    /** Removes the capabilities of an inode whose owner changes; directories keep theirs. */
    static void drop(NamesTransaction transaction, Inode.Builder inode) {
        if (inode.getHasCapability() && inode.getType() != InodeType.DIRECTORY) {
            Map<ByteString, ByteString> xattrs = transaction.reader().xattrs(new InodeId(inode.getId()));
            xattrs.remove(NAME);
            NamesTables.XATTRS.delete(transaction.state(), new Name(inode.getId(), NAME));
            updateFlags(inode, xattrs);
        }
    }
}
