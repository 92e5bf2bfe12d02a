/**
 * Provides utilities for the tests of all modules, and is not part of the product. Start with {@link Await} for waiting
 * on conditions, and {@link Seeds} for reproducible random tests.
 */
@NullMarked
package io.dbfs.testing;

import org.jspecify.annotations.NullMarked;
