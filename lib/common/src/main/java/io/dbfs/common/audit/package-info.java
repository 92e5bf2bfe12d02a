/** Who was let in, who was not, and what administrators changed. */
@NullMarked
package io.dbfs.common.audit;

import org.jspecify.annotations.NullMarked;
