package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SetPolicyRequest;
import java.util.List;

/** Reads and sets the policy of directories at the supernode. */
public record PolicyAdmin(SystemAccess access) {
    /** Directories in one request; the supernode's limit. */
    static final int BATCH = 1000;

    /**
     * Finds a directory.
     *
     * @throws CommandFailure if the path leads to none
     */
    public Inode find(String path) {
        Inode inode = SystemTree.find(access, path);
        if (inode.getType() != InodeType.DIRECTORY) {
            throw CommandFailure.failed(path + ": not a directory; only directories have a policy");
        }
        return inode;
    }

    /** Sets the policy of one directory; returns 1. */
    public long set(long directory, boolean mirrored) {
        set(List.of(directory), mirrored);
        return 1;
    }

    /** Sets the policy of a directory and all below it; returns their number. */
    public long setBelow(long top, boolean mirrored) {
        return DirectoryBatches.visit(top, BATCH, this::read, batch -> set(batch, mirrored));
    }

    private void set(List<Long> directories, boolean mirrored) {
        access.supernode(
                RegistryGrpc.getSetPolicyMethod(),
                SetPolicyRequest.newBuilder()
                        .addAllDirectories(directories)
                        .setMirrored(mirrored)
                        .build());
    }

    private ReadDirectoryReply read(long directory, long afterCookie) {
        return read(directory, afterCookie, /* withInodes= */ false);
    }

    /** Returns a page of a directory; a directory that is gone is empty. */
    ReadDirectoryReply read(long directory, long afterCookie, boolean withInodes) {
        ReadDirectoryRequest request = ReadDirectoryRequest.newBuilder()
                .setDirectory(directory)
                .setAfterCookie(afterCookie)
                .setLimit(BATCH)
                .setWithInodes(withInodes)
                .build();
        try {
            return access.supernode(NamesGrpc.getReadDirectoryMethod(), request);
        } catch (FsException refused) {
            if (refused.errno() == Errno.ENOENT) {
                // It was removed meanwhile.
                return ReadDirectoryReply.newBuilder().setEnd(true).build();
            }
            throw refused;
        }
    }
}
