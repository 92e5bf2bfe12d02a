package io.dbfs.client.model;

/** A regular file as it was in the snapshot with an epoch. */
public record PastFile(long epoch, Identity identity, long sizeBytes) {}
