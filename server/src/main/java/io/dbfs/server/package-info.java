/** Servers that run inside the {@code dbfs} process: a single one, or a whole system for {@code dbfs up}. */
@NullMarked
package io.dbfs.server;

import org.jspecify.annotations.NullMarked;
