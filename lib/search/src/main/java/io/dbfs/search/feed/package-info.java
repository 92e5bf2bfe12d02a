/** Keeps the search index up to date: what has changed is read again from the namespace and the clusters. */
@NullMarked
package io.dbfs.search.feed;

import org.jspecify.annotations.NullMarked;
