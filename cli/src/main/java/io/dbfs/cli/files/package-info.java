/**
 * Contains the commands that work on files, most of which call a gateway and need no mount. Start with
 * {@link FileCommands}, which lists them, and {@link FilesCommand}, which connects them to a gateway.
 */
@NullMarked
package io.dbfs.cli.files;

import org.jspecify.annotations.NullMarked;
