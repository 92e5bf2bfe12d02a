/** Servers that run inside the {@code dbfs} process: a single one, or a whole system for {@code dbfs up}. */
@NullMarked
package io.dbfs.host.local;

import org.jspecify.annotations.NullMarked;
