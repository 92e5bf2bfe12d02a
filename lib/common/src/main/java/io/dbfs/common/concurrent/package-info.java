/**
 * Provides threads, deadlines, reference counts and per-user concurrency limits. Start with {@link DaemonThreads} and
 * {@link CallDeadline}.
 */
@NullMarked
package io.dbfs.common.concurrent;

import org.jspecify.annotations.NullMarked;
