/** Typed records in the state of a machine. */
@NullMarked
package io.dbfs.machine.table;

import org.jspecify.annotations.NullMarked;
