/**
 * Tests the scripts that build, test and verify the project. Start with {@link SuiteIT}.
 */
@NullMarked
package io.dbfs.test.scripts;

import org.jspecify.annotations.NullMarked;
