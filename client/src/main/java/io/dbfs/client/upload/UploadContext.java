package io.dbfs.client.upload;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.concurrent.CallDeadline;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What is needed to upload chunks to one cluster.
 *
 * @param stalls determines stall timeouts
 * @param timeout the operation timeout
 */
public record UploadContext(
        ChunkTransport transport,
        PlacementPool placements,
        StallPolicy stalls,
        AbandonedChunks abandoned,
        Duration timeout,
        LongSupplier nanoTime) {
    /** Returns the deadline of the calling thread's operation. */
    public CallDeadline deadline() {
        return ThreadOperation.current().deadline(timeout, nanoTime);
    }
}
