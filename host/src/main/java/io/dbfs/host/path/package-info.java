/** Translates local paths, including those inside mounts. */
@NullMarked
package io.dbfs.host.path;

import org.jspecify.annotations.NullMarked;
