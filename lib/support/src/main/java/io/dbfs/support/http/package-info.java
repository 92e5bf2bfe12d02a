/** HTTP servers of a process. */
@NullMarked
package io.dbfs.support.http;

import org.jspecify.annotations.NullMarked;
