/** Consistency checks of the metadata, and garbage collection. */
@NullMarked
package io.dbfs.admin.check;

import org.jspecify.annotations.NullMarked;
