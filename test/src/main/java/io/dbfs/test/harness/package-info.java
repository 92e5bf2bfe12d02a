/**
 * Starts real server processes and mounts for tests and benchmarks. The test sources add faults and fixtures. Start
 * with {@link LoopbackSystem}.
 */
@NullMarked
package io.dbfs.test.harness;

import org.jspecify.annotations.NullMarked;
