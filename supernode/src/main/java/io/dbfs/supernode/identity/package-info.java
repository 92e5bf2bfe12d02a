/** The system id, and the checks that keep the state of different systems and of different times apart. */
@NullMarked
package io.dbfs.supernode.identity;

import org.jspecify.annotations.NullMarked;
