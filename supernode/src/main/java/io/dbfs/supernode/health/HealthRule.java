package io.dbfs.supernode.health;

import java.util.function.Consumer;

/** A pure function that derives findings from the {@link HealthInputs}. */
@FunctionalInterface
interface HealthRule {
    void check(HealthInputs system, Consumer<Finding> found);
}
