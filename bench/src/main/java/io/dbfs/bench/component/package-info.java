/**
 * Benchmarks of single components, which need no mount. Start with {@code LibraryBenchmark} for the Raft log and the
 * framed protocol, or with {@code SearchBenchmark} for the search index.
 */
@NullMarked
package io.dbfs.bench.component;

import org.jspecify.annotations.NullMarked;
