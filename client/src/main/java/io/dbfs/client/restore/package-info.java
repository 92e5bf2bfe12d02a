/** Clones files and trees out of snapshots, through the {@link io.dbfs.common.fs.FileSystem} interface. */
@NullMarked
package io.dbfs.client.restore;

import org.jspecify.annotations.NullMarked;
