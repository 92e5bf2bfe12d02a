/**
 * Implements the entry point of the {@code dbfs} command, and generates its help, manual pages and shell completion.
 * Start with {@link Dbfs}. {@link Commands} lists the commands, which are in the subpackages.
 */
@NullMarked
package io.dbfs.cli;

import org.jspecify.annotations.NullMarked;
