/** Tells clients what happens to files: the change logs of all groups, as paths. */
@NullMarked
package io.dbfs.services.watch;

import org.jspecify.annotations.NullMarked;
