/**
 * Implements {@code scripts/bench}, which runs the same workloads on several filesystems in turn. Start with
 * {@link Experiment}, which lists what can be measured, and {@link Comparison}, which takes the samples.
 */
@NullMarked
package io.dbfs.bench;

import org.jspecify.annotations.NullMarked;
