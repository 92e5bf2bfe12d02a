/** Who is who: roles, identities and the certificates that prove them. */
@NullMarked
package io.dbfs.common.security;

import org.jspecify.annotations.NullMarked;
