/** A replica's state in RocksDB. Apart from JRaft, only this package depends on RocksDB. */
@NullMarked
package io.dbfs.raft.rocksdb;

import org.jspecify.annotations.NullMarked;
