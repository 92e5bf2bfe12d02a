package io.dbfs.supernode.health;

import java.util.function.Consumer;

/** Finds what is wrong in a snapshot of the system. Pure. */
@FunctionalInterface
interface HealthRule {
    void check(HealthInputs system, Consumer<Finding> found);
}
