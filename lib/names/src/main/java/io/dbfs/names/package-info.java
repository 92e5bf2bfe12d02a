/**
 * This package contains the supernode's deterministic state machine and its commands on the namespace. It uses no clock
 * and performs no I/O. Start with {@link SupernodeMachine}, which lists every command and the class that applies it.
 */
@NullMarked
package io.dbfs.names;

import org.jspecify.annotations.NullMarked;
