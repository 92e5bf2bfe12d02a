/** Restores files from snapshots and lists their versions, with the permissions of a user. */
@NullMarked
package io.dbfs.services.restore;

import org.jspecify.annotations.NullMarked;
