/** Who was let in, who was not, and what administrators changed. */
@NullMarked
package io.dbfs.support.audit;

import org.jspecify.annotations.NullMarked;
