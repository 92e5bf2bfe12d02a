/**
 * The thrasher runs a workload, administration and faults at the same time, and compares the result with a model. Start
 * reading at {@link io.dbfs.test.thrasher.Thrasher}. A new feature needs an {@link io.dbfs.test.thrasher.Action}, a
 * command in {@link io.dbfs.test.thrasher.RoutineCommands}, or a step in {@link io.dbfs.test.thrasher.Worker}.
 */
@NullMarked
package io.dbfs.test.thrasher;

import org.jspecify.annotations.NullMarked;
