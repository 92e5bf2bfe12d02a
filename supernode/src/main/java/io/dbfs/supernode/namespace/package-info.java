/** Serves administrators' walks and checks of the namespace. */
@NullMarked
package io.dbfs.supernode.namespace;

import org.jspecify.annotations.NullMarked;
