/** Finds files in DBFS by pattern, and traverses trees through a gateway. */
@NullMarked
package io.dbfs.host.files;

import org.jspecify.annotations.NullMarked;
