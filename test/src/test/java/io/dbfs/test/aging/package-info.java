/** Takes a system through years of operation by shifting the clocks of its hosts. */
@NullMarked
package io.dbfs.test.aging;

import org.jspecify.annotations.NullMarked;
