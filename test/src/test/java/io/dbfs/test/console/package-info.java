/**
 * Tests the web console in a real browser. Start with {@link ConsoleBrowserIT}.
 */
@NullMarked
package io.dbfs.test.console;

import org.jspecify.annotations.NullMarked;
