/**
 * This package contains the deterministic state machine of a cluster and its commands on files, nodes, replicas and
 * locks. It uses no clock or threads, and its only I/O is access to the state. Start with {@link ContentsMachine}.
 */
@NullMarked
package io.dbfs.cluster.contents;

import org.jspecify.annotations.NullMarked;
