/**
 * This package runs the process of a storage node, which joins its cluster, sends heartbeats and executes assigned
 * work. Start with {@link NodeServer}. {@link NodeProcess} connects the parts, {@link StorageNode} talks to the leader,
 * and {@link Reporter} reports to the supernode.
 */
@NullMarked
package io.dbfs.cluster.node;

import org.jspecify.annotations.NullMarked;
