/** Scheduled metadata backups. Each supernode process keeps its own on its own disk, so they need no coordination. */
@NullMarked
package io.dbfs.supernode.backup;

import org.jspecify.annotations.NullMarked;
