/** Gives the web console the code of the commands, and a supernode's process the console. */
@NullMarked
package io.dbfs.console.backend;

import org.jspecify.annotations.NullMarked;
