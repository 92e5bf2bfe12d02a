/** Copies files and trees between this host and DBFS. */
@NullMarked
package io.dbfs.host.copy;

import org.jspecify.annotations.NullMarked;
