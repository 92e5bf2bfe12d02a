/** The base command and the options that commands share. */
@NullMarked
package io.dbfs.cli.base;

import org.jspecify.annotations.NullMarked;
