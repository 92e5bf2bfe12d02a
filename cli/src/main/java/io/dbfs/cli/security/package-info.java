/** Commands for tokens, certificates, users and exports. */
@NullMarked
package io.dbfs.cli.security;

import org.jspecify.annotations.NullMarked;
