/**
 * These tests cover the certificate authority and its keys. Start with {@link CertificateAuthorityTest}.
 */
@NullMarked
package io.dbfs.supernode.authority;

import org.jspecify.annotations.NullMarked;
