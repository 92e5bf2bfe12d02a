/**
 * Holds a mount's state for each inode: cached attributes, open files, handles and quota usage. Start with
 * {@link AttributeService}, which serves stat(2). {@link FileTable} opens and closes files, and {@link QuotaLedger}
 * enforces quotas.
 */
@NullMarked
package io.dbfs.client.inode;

import org.jspecify.annotations.NullMarked;
