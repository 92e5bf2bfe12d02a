/** System calls that Java 17 lacks, through jnr: the process's user, and passing open files between processes. */
@NullMarked
package io.dbfs.natives;

import org.jspecify.annotations.NullMarked;
