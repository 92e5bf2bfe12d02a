/**
 * Runs a workload, administrative commands and faults concurrently, and compares the result with a model. Start with
 * {@link Thrasher}. A new feature needs an {@link Action}, a command in {@link RoutineCommands}, or a step in
 * {@link Worker}.
 */
@NullMarked
package io.dbfs.test.thrasher;

import org.jspecify.annotations.NullMarked;
