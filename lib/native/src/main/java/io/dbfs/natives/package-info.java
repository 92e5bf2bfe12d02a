/**
 * The system calls that the JDK lacks, such as descriptor passing, shared memory and fscrypt. {@link SystemCalls}
 * declares the C functions, and each public class wraps a few of them. Start with {@link LocalFile} for an example.
 */
@NullMarked
package io.dbfs.natives;

import org.jspecify.annotations.NullMarked;
