/**
 * These tests cover health checks, events and activity records. Start with {@link HealthRulesTest}.
 */
@NullMarked
package io.dbfs.supernode.health;

import org.jspecify.annotations.NullMarked;
