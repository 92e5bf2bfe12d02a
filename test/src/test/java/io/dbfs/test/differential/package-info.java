/**
 * Runs random sequences of system calls on DBFS and on a local filesystem, and requires identical results. Start with
 * {@link DifferentialTest}.
 */
@NullMarked
package io.dbfs.test.differential;

import org.jspecify.annotations.NullMarked;
