/**
 * Deterministic state machine of the namespace: dispatches commands and handles those on sessions and clusters. Pure: no clock,
 * no I/O except the state view.
 */
@NullMarked
package io.dbfs.names;

import org.jspecify.annotations.NullMarked;
