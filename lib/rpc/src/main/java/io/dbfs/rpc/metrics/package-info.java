/** The HTTP endpoint from which Prometheus fetches a process's metrics. */
@NullMarked
package io.dbfs.rpc.metrics;

import org.jspecify.annotations.NullMarked;
