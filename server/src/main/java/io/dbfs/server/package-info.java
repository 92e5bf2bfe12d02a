/**
 * Reads server configuration files, and starts servers inside the {@code dbfs} process. Start with {@link Servers} for
 * a single server, or with {@link LocalSystem} for the complete system of {@code dbfs up}.
 */
@NullMarked
package io.dbfs.server;

import org.jspecify.annotations.NullMarked;
