/** Name operations, one class each. */
@NullMarked
package io.dbfs.names.operation;

import org.jspecify.annotations.NullMarked;
