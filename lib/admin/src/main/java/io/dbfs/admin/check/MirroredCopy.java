package io.dbfs.admin.check;

import org.jspecify.annotations.Nullable;

/**
 * A file's copy in a mirror. The component names are JSON field names.
 *
 * @param version of the file, as far as it is copied; null if there is no copy, or the mirror does not answer
 */
public record MirroredCopy(String cluster, @Nullable Long version) {}
