/**
 * Simulates years of operation by shifting the clocks of a system's hosts. Start with {@link AgingIT}.
 */
@NullMarked
package io.dbfs.test.aging;

import org.jspecify.annotations.NullMarked;
