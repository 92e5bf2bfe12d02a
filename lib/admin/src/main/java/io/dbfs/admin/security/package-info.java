/** Tokens, certificates, users and exports. */
@NullMarked
package io.dbfs.admin.security;

import org.jspecify.annotations.NullMarked;
