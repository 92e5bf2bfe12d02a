package io.dbfs.admin.tree;

import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;

/** The servers that a traversal queries. Failures are {@link io.dbfs.common.FsException}s. */
public interface TreeServers {
    /** Asks the supernode for the entries of directories. */
    ReadTreeReply readTree(ReadTreeRequest request);

    /** Asks the cluster that serves the files of this home cluster for their sizes. */
    StatReply stat(int homeCluster, StatRequest request);
}
