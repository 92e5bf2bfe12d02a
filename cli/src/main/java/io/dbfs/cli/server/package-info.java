/**
 * Contains the commands that run, configure and manage servers. Start with {@link ServerCommands}, which lists them.
 */
@NullMarked
package io.dbfs.cli.server;

import org.jspecify.annotations.NullMarked;
