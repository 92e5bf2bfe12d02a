/** Computes the memory limits of a server's JVM before the launcher starts it. */
@NullMarked
package io.dbfs.host.memory;

import org.jspecify.annotations.NullMarked;
