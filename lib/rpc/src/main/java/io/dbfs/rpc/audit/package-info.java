/** Who was let in, who was not, and what administrators changed. */
@NullMarked
package io.dbfs.rpc.audit;

import org.jspecify.annotations.NullMarked;
