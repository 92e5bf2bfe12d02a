/**
 * Defines the log formats and the operation ID that correlates log lines across processes. Start with
 * {@link CurrentOperation}.
 */
@NullMarked
package io.dbfs.common.log;

import org.jspecify.annotations.NullMarked;
