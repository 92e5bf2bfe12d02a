/**
 * The data path of erasure coding, which runs on storage nodes. Start with {@link io.dbfs.cluster.erasure.StripeWriter}, which
 * creates shards, and {@link io.dbfs.cluster.erasure.StripeReader}, which reads and rebuilds them.
 */
@NullMarked
package io.dbfs.cluster.erasure;

import org.jspecify.annotations.NullMarked;
