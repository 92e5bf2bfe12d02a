/**
 * Provides helpers that observe a running system through its Prometheus metrics. Start with {@link PrometheusServer}.
 */
@NullMarked
package io.dbfs.test.operations;

import org.jspecify.annotations.NullMarked;
