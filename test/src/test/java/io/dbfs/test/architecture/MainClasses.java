package io.dbfs.test.architecture;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;

/**
 * Omits the tests, and the module proto, whose generated classes take most of the import time. Dependencies on them are
 * still seen. Classes with the same import options share one import.
 */
final class MainClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
        return !location.contains("/test-classes/")
                && !location.contains("-tests.jar")
                && !location.contains("/proto/target/");
    }
}
