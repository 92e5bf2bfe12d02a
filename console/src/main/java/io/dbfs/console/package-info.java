/**
 * Implements the web console: its HTTP server, logins, and the data and actions of its pages. Start with
 * {@link ConsoleServer} and {@link ConsoleApi}. {@link TokenLogin} authenticates users, and each query or action then
 * goes through a {@link ConsoleAccount}, which runs the same code as the commands.
 */
@NullMarked
package io.dbfs.console;

import org.jspecify.annotations.NullMarked;
