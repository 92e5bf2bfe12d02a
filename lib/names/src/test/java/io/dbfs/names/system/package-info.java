/**
 * These tests cover the commands on certificates, tokens and users. Start with {@link TokensTest}.
 */
@NullMarked
package io.dbfs.names.system;

import org.jspecify.annotations.NullMarked;
