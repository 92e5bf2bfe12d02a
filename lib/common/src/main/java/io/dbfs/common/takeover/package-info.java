/**
 * Stores records in shared memory that outlives a mount's daemon, so that a successor can continue its work. Start with
 * {@link KeptStore}. {@link Intent} lists the rules that an operation must follow to survive a takeover.
 */
@NullMarked
package io.dbfs.common.takeover;

import org.jspecify.annotations.NullMarked;
