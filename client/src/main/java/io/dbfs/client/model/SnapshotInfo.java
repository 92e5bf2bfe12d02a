package io.dbfs.client.model;

import java.time.Instant;

/** A snapshot, as clients know it. */
public record SnapshotInfo(long epoch, String name, Instant time) {}
