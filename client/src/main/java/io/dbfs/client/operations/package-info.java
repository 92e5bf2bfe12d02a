/**
 * Implements the filesystem operations, with the caches and prefetching of names and listings. Start with
 * {@link NameOperations} for lookups and namespace changes, {@link FileOperations} for open files, and
 * {@link Directories} for listings. {@link NameCaches} keeps the namespace caches consistent.
 */
@NullMarked
package io.dbfs.client.operations;

import org.jspecify.annotations.NullMarked;
