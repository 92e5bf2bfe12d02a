package io.dbfs.client.model;

/** A directory as it was in a snapshot. */
public record SnapshotDirectory(SnapshotInfo snapshot, Identity directory) {}
