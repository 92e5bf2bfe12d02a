/** Starts real processes and mounts, for tests and benchmarks. The test sources add faults and fixtures. */
@NullMarked
package io.dbfs.test.harness;

import org.jspecify.annotations.NullMarked;
