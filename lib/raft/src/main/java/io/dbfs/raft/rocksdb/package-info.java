/**
 * Stores a replica's state in RocksDB. Apart from the JRaft adapter, only this package depends on RocksDB. Start with
 * {@link RocksKvStore}.
 */
@NullMarked
package io.dbfs.raft.rocksdb;

import org.jspecify.annotations.NullMarked;
