/** The HTTP endpoint from which Prometheus fetches a process's metrics. */
@NullMarked
package io.dbfs.common.metrics.http;

import org.jspecify.annotations.NullMarked;
