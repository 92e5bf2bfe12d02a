/**
 * Implements the file commands' recursive copies, pattern expansion and cache warming. Start with {@link TreeUpload}
 * and {@link TreeDownload}, which pass their files to {@link ParallelCopies}.
 */
@NullMarked
package io.dbfs.commands;

import org.jspecify.annotations.NullMarked;
