/** Packing of small files. */
@NullMarked
package io.dbfs.cluster.leader.pack;

import org.jspecify.annotations.NullMarked;
