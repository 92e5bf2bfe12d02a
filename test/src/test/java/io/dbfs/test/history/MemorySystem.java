package io.dbfs.test.history;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A supernode and a cluster in this JVM, without disks and Raft logs, for many histories. */
final class MemorySystem implements AutoCloseable {
    private static final Duration LOCK_LEASE = Duration.ofSeconds(3);
    private static final int CHUNK_SIZE_BYTES = 1 << 20;

    private final SupernodeServer supernode;
    private final MemoryCluster cluster;
    private int histories;

    MemorySystem() throws IOException {
        supernode = MemorySupernode.start("127.0.0.1:0");
        try {
            cluster = MemoryCluster.start(
                    "main",
                    2,
                    List.of(supernode.address()),
                    LeaderSettings.of(2, 2, CHUNK_SIZE_BYTES).withLockLease(LOCK_LEASE));
        } catch (IOException failure) {
            supernode.close();
            throw failure;
        }
    }

    /** For a history of its own. */
    RecordedSystem next() {
        histories++;
        return new RecordedSystem(List.of(supernode.address()), "history-" + histories, false, TransportSecurity.off());
    }

    @Override
    public void close() {
        cluster.close();
        supernode.close();
    }
}
