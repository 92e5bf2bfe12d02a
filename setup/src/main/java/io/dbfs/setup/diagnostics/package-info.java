/** Checks whether this host can run and mount DBFS. */
@NullMarked
package io.dbfs.setup.diagnostics;

import org.jspecify.annotations.NullMarked;
