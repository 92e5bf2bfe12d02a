/**
 * Authenticates and authorizes peers, and encrypts connections and small secrets. Start with {@link TransportSecurity}
 * and {@link Credentials} for TLS. {@link CallPolicy} and {@link CapabilityKeys} authorize calls, {@link JoinToken} and
 * {@link BearerToken} define the tokens, and {@link SecretBox} encrypts secrets.
 */
@NullMarked
package io.dbfs.common.security;

import org.jspecify.annotations.NullMarked;
