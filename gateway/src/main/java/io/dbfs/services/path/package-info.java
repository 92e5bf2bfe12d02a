/** Paths, and who may use them: what the kernel does for a mount. */
@NullMarked
package io.dbfs.services.path;

import org.jspecify.annotations.NullMarked;
