/** The rules for snapshots that the supernode and its administrators both evaluate. */
@NullMarked
package io.dbfs.rpc.snapshot;

import org.jspecify.annotations.NullMarked;
