/** Durable changes of local files, and trees of them. */
@NullMarked
package io.dbfs.common.file;

import org.jspecify.annotations.NullMarked;
