package io.dbfs.common.fs;

/** An open file or directory, from open to release. */
public record HandleId(long value) {}
