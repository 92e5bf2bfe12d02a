package io.dbfs.client.model;

import java.time.Duration;
import java.util.List;

/**
 * Reserved placements for new chunks of a cluster.
 *
 * @param places may be empty while space is being reclaimed
 * @param chunkSizeBytes the maximum chunk length
 * @param minReplicas durable replicas of each chunk that fsync(2) requires
 * @param validFor the placements expire afterwards
 * @param retryAfter when to request more; zero: there are no more
 */
public record PlacementOffer(
        List<Place> places, int chunkSizeBytes, int minReplicas, Duration validFor, Duration retryAfter) {
    public PlacementOffer {
        places = List.copyOf(places);
    }

    /** A placement for one chunk of at most {@code bytesMax} bytes. */
    public record Place(ChunkPlacement placement, int bytesMax) {}
}
