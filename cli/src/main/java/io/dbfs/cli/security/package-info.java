/**
 * Contains the commands that manage tokens, certificates, users, exports and encryption. Start with
 * {@link AccessCommands}, which lists them.
 */
@NullMarked
package io.dbfs.cli.security;

import org.jspecify.annotations.NullMarked;
