/**
 * Checks the results and error numbers of POSIX calls on a local filesystem and on DBFS with each adapter. Start with
 * {@link PosixTest} and {@link FileSystemUnderTest}.
 */
@NullMarked
package io.dbfs.test.posix;

import org.jspecify.annotations.NullMarked;
