/**
 * Provides counters, gauges and histograms that are independent of their export format. Start with {@link Metrics}.
 */
@NullMarked
package io.dbfs.common.metrics;

import org.jspecify.annotations.NullMarked;
