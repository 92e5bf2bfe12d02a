/** The log configuration of all processes. */
@NullMarked
package io.dbfs.cli.log;

import org.jspecify.annotations.NullMarked;
