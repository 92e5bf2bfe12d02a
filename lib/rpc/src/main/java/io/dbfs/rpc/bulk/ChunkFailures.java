package io.dbfs.rpc.bulk;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkWriteReply;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;

/** Maps I/O errors of the connection to a node to errnos. */
public final class ChunkFailures {
    private ChunkFailures() {}

    /** ETIMEDOUT for a timeout, EINTR for an interrupted thread, ENOTCONN for any other transport error. */
    public static FsException of(NodeId node, IOException failure) {
        return new FsException(errno(failure), "node " + node + ": " + failure.getMessage(), failure);
    }

    private static Errno errno(IOException failure) {
        if (failure instanceof SocketTimeoutException) {
            return Errno.ETIMEDOUT;
        }
        return failure instanceof ClosedByInterruptException ? Errno.EINTR : Errno.ENOTCONN;
    }

    /** The reply that stands for a failed node. */
    public static ChunkWriteReply reply(NodeId node, FsException failure) {
        return ChunkWriteReply.newBuilder()
                .setRefusal(Refusals.of(failure))
                .setFailedNode(node.value())
                .build();
    }
}
