/** Copies files and trees between this host and DBFS. */
@NullMarked
package io.dbfs.commands;

import org.jspecify.annotations.NullMarked;
