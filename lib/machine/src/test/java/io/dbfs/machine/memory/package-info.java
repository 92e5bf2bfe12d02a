/** In-memory fakes of a store and of a group. */
@NullMarked
package io.dbfs.machine.memory;

import org.jspecify.annotations.NullMarked;
