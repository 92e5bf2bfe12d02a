/** What log lines have in common in all processes: their format, and the operation that they belong to. */
@NullMarked
package io.dbfs.common.log;

import org.jspecify.annotations.NullMarked;
