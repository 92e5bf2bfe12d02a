/**
 * Makes system calls directly and as any user, because the JDK hides the details that POSIX tests check. Start with
 * {@link LibC} and {@link User}.
 */
@NullMarked
package io.dbfs.test.posix.libc;

import org.jspecify.annotations.NullMarked;
