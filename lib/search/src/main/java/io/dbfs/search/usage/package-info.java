/** The space that directory trees, users and groups use, derived from the namespace and the clusters. */
@NullMarked
package io.dbfs.search.usage;

import org.jspecify.annotations.NullMarked;
