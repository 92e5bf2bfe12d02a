/** The location and integrity of replicas, and the effect of losing them. */
@NullMarked
package io.dbfs.admin.replica;

import org.jspecify.annotations.NullMarked;
