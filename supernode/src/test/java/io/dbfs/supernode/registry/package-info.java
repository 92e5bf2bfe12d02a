/**
 * These tests cover cluster registration, placement, mirror pairs and upgrades. Start with {@link ClusterRegistryTest}.
 */
@NullMarked
package io.dbfs.supernode.registry;

import org.jspecify.annotations.NullMarked;
