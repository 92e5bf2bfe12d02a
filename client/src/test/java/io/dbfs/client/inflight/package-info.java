/** Tests the tracking and the deadlines of operations in flight. Start with {@link OperationsInFlightTest}. */
@NullMarked
package io.dbfs.client.inflight;

import org.jspecify.annotations.NullMarked;
