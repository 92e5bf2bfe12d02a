/** Sets up and removes mounts that return after a reboot. */
@NullMarked
package io.dbfs.cli.persistent;

import org.jspecify.annotations.NullMarked;
