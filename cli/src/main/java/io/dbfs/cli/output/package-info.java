/** Tables, colours and progress on the terminal. */
@NullMarked
package io.dbfs.cli.output;

import org.jspecify.annotations.NullMarked;
