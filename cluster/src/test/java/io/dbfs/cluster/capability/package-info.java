/**
 * These tests cover the checks on callers that are limited to an export. Start with {@link CapabilityGuardTest}.
 */
@NullMarked
package io.dbfs.cluster.capability;

import org.jspecify.annotations.NullMarked;
