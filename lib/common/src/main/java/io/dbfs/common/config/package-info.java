/**
 * Reads and validates configuration. Start with {@link Schema}, in which a role declares each key once as a
 * {@link Setting}. Parsing, validation and the tables in docs/configuration.md all derive from that list.
 */
@NullMarked
package io.dbfs.common.config;

import org.jspecify.annotations.NullMarked;
