/** Serves snapshots as read-only directories below an unlisted {@code .snapshots}. */
@NullMarked
package io.dbfs.client.snapshot;

import org.jspecify.annotations.NullMarked;
