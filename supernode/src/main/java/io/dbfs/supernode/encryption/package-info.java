/**
 * This package manages the keys for encryption at rest and collects the reports of all data directories. Start with
 * {@link EncryptionService}. {@link KeyRing} maintains the replicated keys.
 */
@NullMarked
package io.dbfs.supernode.encryption;

import org.jspecify.annotations.NullMarked;
