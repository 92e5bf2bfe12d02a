/** Reaches the leaders and servers of a system within a timeout. */
@NullMarked
package io.dbfs.admin.connection;

import org.jspecify.annotations.NullMarked;
