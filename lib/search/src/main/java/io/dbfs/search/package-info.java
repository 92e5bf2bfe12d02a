/** The search index of one supernode process. It is derived from the namespace and the clusters, and may be deleted at any time. */
@NullMarked
package io.dbfs.search;

import org.jspecify.annotations.NullMarked;
