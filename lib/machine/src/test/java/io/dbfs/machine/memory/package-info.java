/** In-memory fakes of a store and of a group, for tests and for a group of one that needs no disk. */
@NullMarked
package io.dbfs.machine.memory;

import org.jspecify.annotations.NullMarked;
