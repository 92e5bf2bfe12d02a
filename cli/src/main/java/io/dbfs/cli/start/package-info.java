/**
 * Contains the commands that create, join, mount, stop and leave a system. Start with {@link StartCommands}, which
 * lists them.
 */
@NullMarked
package io.dbfs.cli.start;

import org.jspecify.annotations.NullMarked;
