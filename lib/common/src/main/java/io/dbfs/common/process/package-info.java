/** What a process knows of itself. */
@NullMarked
package io.dbfs.common.process;

import org.jspecify.annotations.NullMarked;
