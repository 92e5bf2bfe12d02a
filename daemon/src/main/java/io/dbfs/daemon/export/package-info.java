/** Manages exports, for the storage driver and for commands. */
@NullMarked
package io.dbfs.daemon.export;

import org.jspecify.annotations.NullMarked;
