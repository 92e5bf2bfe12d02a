/**
 * Benchmarks of single components, which need no mount, belong here. Start with {@link LibraryBenchmark} for the Raft
 * log and the framed protocol, or with {@link SearchBenchmark} for the search index.
 */
@NullMarked
package io.dbfs.bench.component;

import org.jspecify.annotations.NullMarked;
