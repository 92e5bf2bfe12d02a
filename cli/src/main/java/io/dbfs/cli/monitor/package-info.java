/**
 * Contains the commands that show the status, health and activity of a system. Start with {@link MonitoringCommands},
 * which lists them.
 */
@NullMarked
package io.dbfs.cli.monitor;

import org.jspecify.annotations.NullMarked;
