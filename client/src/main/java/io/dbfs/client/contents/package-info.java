/**
 * Maps ranges of a file to the place of their bytes, and caches the extents of its home cluster. Uses {@code upload} and below.
 */
@NullMarked
package io.dbfs.client.contents;

import org.jspecify.annotations.NullMarked;
