/** Reads and writes files through a mount to measure it or to fill its caches. */
@NullMarked
package io.dbfs.host.io;

import org.jspecify.annotations.NullMarked;
