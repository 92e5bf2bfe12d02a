/**
 * Administers tokens, certificates, users, exports and console logins. Start with {@link TokenAdmin} and
 * {@link TokenExchange}, through which a host joins. {@link CertificateAdmin}, {@link UserAdmin}, {@link ExportAdmin}
 * and {@link ConsoleAdmin} cover the other topics.
 */
@NullMarked
package io.dbfs.admin.security;

import org.jspecify.annotations.NullMarked;
