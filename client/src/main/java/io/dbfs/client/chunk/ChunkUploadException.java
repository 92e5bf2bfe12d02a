package io.dbfs.client.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A chunk did not reach every node of its chain and must be written again under another placement. Has no stack trace, because
 * node failures are expected.
 */
public final class ChunkUploadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ChunkId chunk;
    private final Errno errno;
    private final @Nullable NodeId failedNode;
    private final transient List<NodeId> storedOn;

    /** {@code failedNode}: where the chain failed; null when unknown. */
    ChunkUploadException(
            ChunkId chunk, Errno errno, @Nullable NodeId failedNode, List<NodeId> storedOn, String reason) {
        super("upload of chunk " + chunk + " failed at node " + failedNode + ": " + reason, null, false, false);
        this.chunk = chunk;
        this.errno = errno;
        this.failedNode = failedNode;
        this.storedOn = List.copyOf(storedOn);
    }

    public ChunkId chunk() {
        return chunk;
    }

    /**
     * The cause: ENOSPC for a full node, ETIMEDOUT for an unresponsive one, ENOTCONN for an unreachable one, EIO for a disk
     * error.
     */
    public Errno errno() {
        return errno;
    }

    /** The node to exclude from the next placement, if known. */
    public Optional<NodeId> failedNode() {
        return Optional.ofNullable(failedNode);
    }

    /** Nodes that stored the sealed chunk despite the failure, in chain order. */
    List<NodeId> storedOn() {
        return storedOn;
    }
}
