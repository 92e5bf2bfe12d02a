/** Mirrors and the placement policies of directories. */
@NullMarked
package io.dbfs.admin.placement;

import org.jspecify.annotations.NullMarked;
