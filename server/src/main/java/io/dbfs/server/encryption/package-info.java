/**
 * Encrypts the data directories of one host, manages their keys and reports their state to the supernode. Start with
 * {@link ProtectedServer}. {@link Vault} represents an unlocked directory, and {@link KeyCustody} supplies its wrapping
 * key.
 */
@NullMarked
package io.dbfs.server.encryption;

import org.jspecify.annotations.NullMarked;
