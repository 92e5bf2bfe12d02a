/** The file lock protocol between mounts and clusters: requests, grants and lease renewals. */
@NullMarked
package io.dbfs.client.model.lock;

import org.jspecify.annotations.NullMarked;
