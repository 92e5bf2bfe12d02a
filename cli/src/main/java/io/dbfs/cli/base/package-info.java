/**
 * Provides the options, argument checks and output formatting that commands share. Start with {@link BaseCommand}.
 * {@link SystemChoice} connects a command to a system, and {@link Output} prints its result.
 */
@NullMarked
package io.dbfs.cli.base;

import org.jspecify.annotations.NullMarked;
