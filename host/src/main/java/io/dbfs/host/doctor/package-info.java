/** Checks whether this host can run and mount DBFS. */
@NullMarked
package io.dbfs.host.doctor;

import org.jspecify.annotations.NullMarked;
