/**
 * This package implements the system's certificate authority (CA) and manages tokens, users and S3 keys. Start with
 * {@link SystemAuthority}. {@link SecurityService} and {@link UsersService} serve the requests, and {@link NewSystem}
 * creates the first CA.
 */
@NullMarked
package io.dbfs.supernode.authority;

import org.jspecify.annotations.NullMarked;
