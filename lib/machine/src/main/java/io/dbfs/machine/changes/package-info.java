/** The change log: what a group's commands changed, for programs that follow it. Part of the replicated state. */
@NullMarked
package io.dbfs.machine.changes;

import org.jspecify.annotations.NullMarked;
