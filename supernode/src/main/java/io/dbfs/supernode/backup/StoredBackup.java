package io.dbfs.supernode.backup;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A complete scheduled backup.
 *
 * @param time when it began, by a clock that may have been wrong
 * @param bytes size of its files
 */
record StoredBackup(Path path, Instant time, long bytes) {}
