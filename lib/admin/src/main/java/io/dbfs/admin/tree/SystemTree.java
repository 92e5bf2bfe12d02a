package io.dbfs.admin.tree;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.Inode;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;

/** The tree of a running system. */
public final class SystemTree implements TreeServers {
    static final long ROOT = 1;
    private static final ByteString SELF = ByteString.copyFromUtf8(".");

    private final SystemAccess system;

    /** Does not take ownership of {@code system}. */
    public SystemTree(SystemAccess system) {
        this.system = system;
    }

    /**
     * What a path from the root of the system leads to. Symbolic links are not followed.
     *
     * @throws CommandFailure if there is nothing
     */
    public static Inode find(SystemAccess system, String path) {
        Inode current = lookup(system, ROOT, SELF);
        for (Name name : AbsolutePaths.names(ByteText.encode(path))) {
            try {
                current = lookup(system, current.getId(), ByteString.copyFrom(name.toBytes()));
            } catch (FsException e) {
                if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR) {
                    throw CommandFailure.failed(Quoting.name(path) + ": no such file or directory");
                }
                throw e;
            }
        }
        return current;
    }

    private static Inode lookup(SystemAccess access, long directory, ByteString name) {
        LookupRequest request =
                LookupRequest.newBuilder().setParent(directory).setName(name).build();
        return access.supernode(NamesGrpc.getLookupMethod(), request).getInode();
    }

    @Override
    public ReadTreeReply readTree(ReadTreeRequest request) {
        return system.supernode(NamespaceChecksGrpc.getReadTreeMethod(), request);
    }

    @Override
    public StatReply stat(int homeCluster, StatRequest request) {
        return system.contents(homeCluster, ContentsGrpc.getStatMethod(), request);
    }
}
