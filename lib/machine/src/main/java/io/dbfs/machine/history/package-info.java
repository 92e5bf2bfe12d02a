/**
 * The history, which consists of the earlier values of keys that snapshots still need. Start with {@link History},
 * which saves a value before it is overwritten. {@link HistorySweep} removes the values of deleted snapshots.
 */
@NullMarked
package io.dbfs.machine.history;

import org.jspecify.annotations.NullMarked;
