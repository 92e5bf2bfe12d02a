/** HTTP servers of a process. */
@NullMarked
package io.dbfs.rpc.http;

import org.jspecify.annotations.NullMarked;
