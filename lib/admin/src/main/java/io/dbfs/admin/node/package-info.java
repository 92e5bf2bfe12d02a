/** Storage nodes and supernode processes. */
@NullMarked
package io.dbfs.admin.node;

import org.jspecify.annotations.NullMarked;
