package io.dbfs.admin.check;

/**
 * A contradiction in the metadata. The JSON format: fields may be added, but not changed or removed.
 *
 * @param path of the file; {@code inode N} if it has none
 * @param problem in one line
 * @param repaired by this run
 */
public record Inconsistency(String path, String problem, boolean repaired) {}
