/**
 * Configures logging for all processes, and formats log lines as text, as JSON or for the systemd journal. Start with
 * {@link Logs}.
 */
@NullMarked
package io.dbfs.cli.log;

import org.jspecify.annotations.NullMarked;
