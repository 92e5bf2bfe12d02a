/** Threads and reference counts. */
@NullMarked
package io.dbfs.common.concurrent;

import org.jspecify.annotations.NullMarked;
