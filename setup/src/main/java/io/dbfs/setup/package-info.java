/** Creates, verifies and restores metadata backups. */
@NullMarked
package io.dbfs.setup;

import org.jspecify.annotations.NullMarked;
