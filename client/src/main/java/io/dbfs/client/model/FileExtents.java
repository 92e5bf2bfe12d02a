package io.dbfs.client.model;

import java.util.List;

/**
 * A consistent view of a file's extents over a range.
 *
 * @param attributes the attributes at the same moment
 * @param extents in order; gaps are holes
 * @param completeTo the list is complete from the range's start up to this offset; Long.MAX_VALUE: up to the file's end
 * @param minReplicas durable replicas of each chunk that fsync(2) requires; 0 if the cluster did not report it
 */
public record FileExtents(ContentsAttributes attributes, List<Extent> extents, long completeTo, int minReplicas) {
    public FileExtents {
        extents = List.copyOf(extents);
    }

    /** The same extents with newer attributes. */
    public FileExtents withAttributes(ContentsAttributes newAttributes) {
        return new FileExtents(newAttributes, extents, completeTo, minReplicas);
    }

    /** Total size of the inline extents. */
    public long inlineBytes() {
        long bytes = 0;
        for (Extent extent : extents) {
            if (extent.source() instanceof ExtentSource.Inline) {
                bytes += extent.length();
            }
        }
        return bytes;
    }
}
