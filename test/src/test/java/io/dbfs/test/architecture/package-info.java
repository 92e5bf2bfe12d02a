/**
 * Enforces the rules for the structure of the code and the documentation. Start with {@link LayeringTest}.
 */
@NullMarked
package io.dbfs.test.architecture;

import org.jspecify.annotations.NullMarked;
