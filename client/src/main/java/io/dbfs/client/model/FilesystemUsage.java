package io.dbfs.client.model;

import java.util.List;
import java.util.Map;

/**
 * Capacity and usage of the whole filesystem.
 *
 * @param totalBytes capacity for file contents at the clusters' replication factor
 * @param freeBytes free capacity, counted in the same way
 * @param partial not every node has reported to the supernode's leader yet: the real figures may be higher
 * @param releasing contents of deleted files are still to be freed, at the latest when the last mount that has one open closes it
 * @param freeBytesByReplicas the free bytes for data with one replica, with two, and so on; empty from earlier releases
 * @param byDiskClass the space of each disk class; empty unless the system has both
 */
public record FilesystemUsage(
        long totalBytes,
        long freeBytes,
        long inodes,
        boolean partial,
        boolean releasing,
        List<Long> freeBytesByReplicas,
        Map<Integer, FilesystemUsage> byDiskClass) {}
