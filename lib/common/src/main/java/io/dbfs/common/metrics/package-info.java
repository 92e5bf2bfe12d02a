/** Counters and histograms, independent of the format in which they are exported. */
@NullMarked
package io.dbfs.common.metrics;

import org.jspecify.annotations.NullMarked;
