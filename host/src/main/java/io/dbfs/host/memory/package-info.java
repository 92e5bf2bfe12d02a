/**
 * Computes the memory limits of a server's JVM before the launcher starts it. Start with {@link JvmMemory}.
 */
@NullMarked
package io.dbfs.host.memory;

import org.jspecify.annotations.NullMarked;
