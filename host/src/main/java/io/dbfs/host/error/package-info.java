/** Converts failures to messages for the user. */
@NullMarked
package io.dbfs.host.error;

import org.jspecify.annotations.NullMarked;
