/**
 * Tracks running requests and their waits, so that slow operations can be explained. Start with
 * {@link RequestsInFlight} for servers, or with {@link OperationsReport} for mounts.
 */
@NullMarked
package io.dbfs.rpc.request;

import org.jspecify.annotations.NullMarked;
