/** Traversals of the namespace that need no mount. */
@NullMarked
package io.dbfs.admin.tree;

import org.jspecify.annotations.NullMarked;
