/** HTTP servers of a process. */
@NullMarked
package io.dbfs.common.http;

import org.jspecify.annotations.NullMarked;
