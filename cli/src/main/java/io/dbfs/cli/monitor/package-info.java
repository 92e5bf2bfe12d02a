/** Commands that show the state of a system. */
@NullMarked
package io.dbfs.cli.monitor;

import org.jspecify.annotations.NullMarked;
