/**
 * Administers storage nodes, supernode processes and the encryption of their data directories. Start with
 * {@link NodeAdmin}, {@link SupernodeAdmin} or {@link EncryptionAdmin}.
 */
@NullMarked
package io.dbfs.admin.node;

import org.jspecify.annotations.NullMarked;
