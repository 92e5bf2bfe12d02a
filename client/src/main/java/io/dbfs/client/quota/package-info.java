/** Refuses operations that would exceed a quota, before anything is buffered or acknowledged. */
@NullMarked
package io.dbfs.client.quota;

import org.jspecify.annotations.NullMarked;
