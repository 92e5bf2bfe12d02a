/**
 * This package plans and tracks background work: repair, rebalancing, compaction, verification and chunk audits. Start
 * with {@link NodeWork}, which answers a heartbeat with tasks from {@link CopyPlanner} and {@link CompactPlanner}.
 * {@link RunningTasks} tracks the work on each node.
 */
@NullMarked
package io.dbfs.cluster.task;

import org.jspecify.annotations.NullMarked;
