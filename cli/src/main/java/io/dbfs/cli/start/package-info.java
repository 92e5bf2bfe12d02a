/** Commands that create, join and mount a system. */
@NullMarked
package io.dbfs.cli.start;

import org.jspecify.annotations.NullMarked;
