package io.dbfs.cli.policy;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.walk.SystemTree;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SetPolicyReply;
import io.dbfs.proto.SetPolicyRequest;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.List;

/** Reads and sets the policy of directories at the supernode. */
record DirectoryTree(SystemAccess system) {
    /** Directories in one request; the supernode's limit. */
    private static final int BATCH = 1000;

    /**
     * Finds a directory.
     *
     * @throws CommandFailure if the path leads to none
     */
    Inode find(String path) {
        Inode inode = SystemTree.find(system, path);
        if (inode.getType() != InodeType.DIRECTORY) {
            throw CommandFailure.failed(path + ": not a directory; only directories have a policy");
        }
        return inode;
    }

    /** Sets the policy of one directory; returns 1. */
    long set(long directory, boolean mirrored) {
        system.supernode(calls -> set(calls, List.of(directory), mirrored));
        return 1;
    }

    /** Sets the policy of a directory and all below it; returns their number. */
    long setBelow(long top, boolean mirrored) {
        return DirectoryBatches.visit(
                top,
                BATCH,
                (directory, cookie) -> system.supernode(calls -> read(calls, directory, cookie)),
                batch -> system.supernode(calls -> set(calls, batch, mirrored)));
    }

    private static SetPolicyReply set(GroupCalls calls, List<Long> directories, boolean mirrored) {
        return calls.call(
                RegistryGrpc.getSetPolicyMethod(),
                SetPolicyRequest.newBuilder()
                        .addAllDirectories(directories)
                        .setMirrored(mirrored)
                        .build());
    }

    private static ReadDirectoryReply read(GroupCalls calls, long directory, long afterCookie) {
        ReadDirectoryRequest request = ReadDirectoryRequest.newBuilder()
                .setDirectory(directory)
                .setAfterCookie(afterCookie)
                .setLimit(BATCH)
                .build();
        try {
            return calls.call(NamesGrpc.getReadDirectoryMethod(), request);
        } catch (FsException refused) {
            if (refused.errno() == Errno.ENOENT) {
                // It was removed meanwhile.
                return ReadDirectoryReply.newBuilder().setEnd(true).build();
            }
            throw refused;
        }
    }
}
