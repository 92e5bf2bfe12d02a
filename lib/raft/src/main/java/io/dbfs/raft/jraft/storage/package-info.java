/**
 * Stores a replica's log and Raft snapshots for JRaft, and transfers Raft snapshots between replicas. Start with
 * {@link StorageFactory}. {@link ReplicaFiles} defines the directories, and {@link RaftSnapshotReceiver} resumes
 * downloads.
 */
@NullMarked
package io.dbfs.raft.jraft.storage;

import org.jspecify.annotations.NullMarked;
