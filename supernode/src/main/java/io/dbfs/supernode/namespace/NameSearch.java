package io.dbfs.supernode.namespace;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import java.util.HashSet;
import java.util.Set;

/** Finds the names of inodes by scanning all entries, because a regular file's inode does not refer to its directories. */
final class NameSearch {
    static final int INODES_MAX = 10_000;
    /** Entries scanned for one request, which takes a few milliseconds. */
    static final int ENTRIES_MAX = 4096;

    private NameSearch() {}

    static FindNamesReply find(NamesReader names, FindNamesRequest request) {
        if (request.getInodesCount() > INODES_MAX) {
            throw new FsException(
                    Errno.EINVAL, "inodes: " + request.getInodesCount() + " (expected: <= " + INODES_MAX + ")");
        }
        Set<Long> wanted = new HashSet<>(request.getInodesList());
        FindNamesReply.Builder reply = FindNamesReply.newBuilder().setEnd(true);
        NamesReader.EntryVisitor visitor = (directory, name, inode) -> {
            if (reply.getScanned() == ENTRIES_MAX) {
                reply.setEnd(false);
                return false;
            }
            reply.setScanned(reply.getScanned() + 1);
            reply.setDirectory(directory.value()).setName(name);
            if (wanted.contains(inode.value())) {
                reply.addFound(found(directory, name, inode));
            }
            return true;
        };
        if (request.getAfterDirectory() == 0) {
            names.entries(visitor);
        } else {
            names.entriesAfter(new InodeId(request.getAfterDirectory()), request.getAfterName(), visitor);
        }
        return reply.build();
    }

    private static FindNamesReply.Found found(InodeId directory, ByteString name, InodeId inode) {
        return FindNamesReply.Found.newBuilder()
                .setInode(inode.value())
                .setDirectory(directory.value())
                .setName(name)
                .build();
    }
}
