/**
 * Provides the HTTP listeners of a process, its Prometheus endpoint and the console's login links. Start with
 * {@link HttpListener} and {@link MetricsEndpoint}.
 */
@NullMarked
package io.dbfs.support.http;

import org.jspecify.annotations.NullMarked;
