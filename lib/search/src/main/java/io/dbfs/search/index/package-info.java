/** The search index on disk: what is written to it, and how it is asked. */
@NullMarked
package io.dbfs.search.index;

import org.jspecify.annotations.NullMarked;
