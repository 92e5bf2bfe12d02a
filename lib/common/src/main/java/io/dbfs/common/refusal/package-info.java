/** Converts between exceptions and the refusals in replies. */
@NullMarked
package io.dbfs.common.refusal;

import org.jspecify.annotations.NullMarked;
