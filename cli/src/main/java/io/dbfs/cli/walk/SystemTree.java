package io.dbfs.cli.walk;

import com.google.protobuf.ByteString;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.Inode;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.services.path.FilePath;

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
        return system.supernode(calls -> {
            Inode current = lookup(calls, ROOT, SELF);
            for (Name name : FilePath.parse(ByteText.encode(path)).names()) {
                try {
                    current = lookup(calls, current.getId(), ByteString.copyFrom(name.toBytes()));
                } catch (FsException e) {
                    if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR) {
                        throw CommandFailure.failed(Quoting.name(path) + ": no such file or directory");
                    }
                    throw e;
                }
            }
            return current;
        });
    }

    private static Inode lookup(GroupCalls calls, long directory, ByteString name) {
        LookupRequest request =
                LookupRequest.newBuilder().setParent(directory).setName(name).build();
        return calls.call(NamesGrpc.getLookupMethod(), request).getInode();
    }

    @Override
    public ReadTreeReply readTree(ReadTreeRequest request) {
        return system.supernode(calls -> calls.call(NamespaceChecksGrpc.getReadTreeMethod(), request));
    }

    @Override
    public StatReply stat(int homeCluster, StatRequest request) {
        return system.contents(homeCluster, ContentsGrpc.getStatMethod(), request);
    }
}
