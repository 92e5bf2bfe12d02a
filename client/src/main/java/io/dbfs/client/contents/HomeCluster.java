package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.CallDeadline;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;

/**
 * The cluster that owns a file's contents, with the clients to read and write there.
 *
 * @param placements belong to one storage class, as does {@code contents}
 * @param timeout the operation timeout
 */
public record HomeCluster(
        ClusterId id,
        ContentsClient contents,
        ChunkTransport transport,
        PlacementPool placements,
        StallPolicy stalls,
        AbandonedChunks abandoned,
        Duration timeout,
        LongSupplier nanoTime) {
    /** Returns the deadline of the calling thread's operation. */
    CallDeadline deadline() {
        return ThreadOperation.current().deadline(timeout, nanoTime);
    }

    /**
     * Reads an uncommitted chunk whose buffer has been freed.
     *
     * @throws FsException ETIMEDOUT if its nodes may return; EIO if it is lost
     */
    ByteBuffer readBack(ChunkPlacement chunk, int length) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(length);
        CallDeadline deadline = deadline();
        for (int attempt = 0; ; attempt++) {
            try {
                transport.read(chunk, 0, bytes).join();
                return bytes.rewind();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof FsException failure)
                        || !ChunkTransport.isUnreachable(failure)
                        || contents.hasLostNodesOf(chunk)) {
                    throw new FsException(
                            Errno.EIO, "chunk " + chunk.chunk() + " was not committed and is lost: " + e, e);
                }
                deadline.backOff(attempt, new FsException(Errno.ETIMEDOUT, failure.explanation(), failure));
            }
        }
    }
}
