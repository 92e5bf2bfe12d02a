/**
 * This package checks the capabilities of callers that are limited to an export. Other callers are not checked. Start
 * with {@link CapabilityGuard}.
 */
@NullMarked
package io.dbfs.cluster.capability;

import org.jspecify.annotations.NullMarked;
