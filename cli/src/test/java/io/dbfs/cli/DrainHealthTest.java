package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.proto.NodeState;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an administrator sees while a node has the only replicas of chunks and is being drained. */
@Timeout(120)
final class DrainHealthTest {
    private static final int READ_WRITE = 02;

    @Test
    void chunksThatWaitToBeMovedAreNotLost() throws IOException {
        try (SupernodeServer supernode = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster cluster = MemoryCluster.start("main", 1, List.of(supernode.address()))) {
            write(supernode);

            // Without a second node, the drain cannot make progress.
            cluster.apply(LeaderCommands.setState(1, NodeState.LEAVING));
            Await.until(
                    "the drain has begun",
                    Duration.ofMinutes(1),
                    () -> run("status", supernode).contains(" 1 under-replicated"));

            String status = run("status", supernode);
            assertFalse(status.contains("LOST"), status);
            String tasks = run("tasks", supernode);
            assertTrue(tasks.contains("repair") && tasks.contains("inode"), tasks);
        }
    }

    private static void write(SupernodeServer supernode) {
        try (DbfsFileSystem mount =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode.address()), "/mnt", "localhost", "test"))) {
            Created file = mount.create(Caller.ROOT, InodeId.ROOT, Name.of("file"), 0644, READ_WRITE);
            InodeId inode = file.entry().attributes().inode();
            mount.write(
                    Caller.ROOT,
                    inode,
                    file.opened().handle(),
                    0,
                    ByteBuffer.allocate(500_000).put(0, (byte) 1));
            mount.fsync(inode, file.opened().handle(), false);
            mount.release(inode, file.opened().handle());
        }
    }

    private static String run(String command, SupernodeServer supernode) {
        return CommandRun.of(command, "--supernodes", supernode.address()).out();
    }
}
