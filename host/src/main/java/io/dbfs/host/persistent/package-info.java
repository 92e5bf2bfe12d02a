/** Sets up and removes mounts that return after a reboot. */
@NullMarked
package io.dbfs.host.persistent;

import org.jspecify.annotations.NullMarked;
