/** What a process measures of itself, and the text that Prometheus reads. Depends on no other package. */
@NullMarked
package io.dbfs.common.metrics;

import org.jspecify.annotations.NullMarked;
