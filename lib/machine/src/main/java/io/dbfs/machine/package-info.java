/**
 * Interfaces of a replicated state machine: commands, state, and the replicating group. The whole module is free of I/O: no
 * network, files or clock except those passed in.
 */
@NullMarked
package io.dbfs.machine;

import org.jspecify.annotations.NullMarked;
