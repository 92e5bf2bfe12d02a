/** Directory leases: decides names in the mount, defers the contents of small new files, and ships both in batches. Stands between the caches and {@code connection}. */
@NullMarked
package io.dbfs.client.lease;

import org.jspecify.annotations.NullMarked;
