/**
 * The interfaces and typed tables from which replicated state machines are built. Nothing in this module performs I/O
 * or reads the system clock. Start with {@link StateMachine}, and then {@link Transaction}, {@link Table} and
 * {@link ReplicatedGroup}.
 */
@NullMarked
package io.dbfs.machine;

import org.jspecify.annotations.NullMarked;
