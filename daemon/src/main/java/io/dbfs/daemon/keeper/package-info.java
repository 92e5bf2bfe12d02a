/** The keeper, a small process that holds a mount's kernel connection and shared memory while its daemons come and go. */
@NullMarked
package io.dbfs.daemon.keeper;

import org.jspecify.annotations.NullMarked;
