/** Commands that run and manage servers. */
@NullMarked
package io.dbfs.cli.server;

import org.jspecify.annotations.NullMarked;
