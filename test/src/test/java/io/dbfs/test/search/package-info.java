/** Measures the search index; see {@code scripts/benchmarks/search}. */
@NullMarked
package io.dbfs.test.search;

import org.jspecify.annotations.NullMarked;
