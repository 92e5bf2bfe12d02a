/** Signed rights of callers that are limited to an export. See {@code capabilities.proto}. */
@NullMarked
package io.dbfs.rpc.capability;

import org.jspecify.annotations.NullMarked;
