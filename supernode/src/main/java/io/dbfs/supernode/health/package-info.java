/**
 * This package reports the health, status and activity of the system. Start with {@link HealthMonitor}, which applies
 * the {@link HealthRules}. {@link SystemStatus} builds the status, and {@link SystemActivity} summarizes the load.
 */
@NullMarked
package io.dbfs.supernode.health;

import org.jspecify.annotations.NullMarked;
