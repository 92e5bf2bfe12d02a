/** The earlier values of keys, which a state machine saves before it changes them, so that snapshots can be read. */
@NullMarked
package io.dbfs.machine.history;

import org.jspecify.annotations.NullMarked;
