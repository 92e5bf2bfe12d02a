/**
 * Runs real programs on real mounts, with and without faults. Start with {@link ProgramsTest} for normal operation, or
 * with {@link FaultsIT} for failures.
 */
@NullMarked
package io.dbfs.test.mount;

import org.jspecify.annotations.NullMarked;
