/** Creates, verifies and restores metadata backups. */
@NullMarked
package io.dbfs.host.backup;

import org.jspecify.annotations.NullMarked;
