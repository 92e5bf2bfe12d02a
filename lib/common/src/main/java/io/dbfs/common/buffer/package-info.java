/** Bounded off-heap memory for file data. */
@NullMarked
package io.dbfs.common.buffer;

import org.jspecify.annotations.NullMarked;
