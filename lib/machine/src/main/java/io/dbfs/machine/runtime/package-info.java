/** The runtime of every replica around its state machine: log entry format, log time, and the idempotency table. */
@NullMarked
package io.dbfs.machine.runtime;

import org.jspecify.annotations.NullMarked;
