package io.dbfs.services.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.files.WatchRequest;
import io.dbfs.proto.Change;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class WatchedLogsTest {
    private static final int READ_WRITE = 2;

    @Test
    @SuppressWarnings("try") // The cluster only has to run.
    void aWriteBetweenTheStartAndTheFirstRequestToItsClusterIsDelivered() throws Exception {
        try (SupernodeServer server = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster cluster = MemoryCluster.start("local", 3, List.of(server.address()));
                DbfsFileSystem mount = DbfsFileSystem.connect(
                        MountConfig.of(List.of(server.address()), "test", "localhost", "test"))) {
            write(mount, "before");
            long startNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
            InodeId after = write(mount, "after");

            CompletableFuture<Set<Long>> written = new CompletableFuture<>();
            try (ChangeLogs logs = new ChangeLogs(
                            () -> List.of(server.address()), new Channels(TransportSecurity.off()), () -> startNanos);
                    WatchedLogs watch = new WatchedLogs(
                            logs,
                            (group, reply) -> {
                                if (group != GroupLogs.NAMES) {
                                    written.complete(reply.getChangesList().stream()
                                            .map(Change::getInode)
                                            .collect(Collectors.toSet()));
                                }
                            },
                            () -> {},
                            written::completeExceptionally)) {
                watch.start(WatchRequest.getDefaultInstance(), 0);
                assertEquals(Set.of(after.value()), written.get());
            }
        }
    }

    private static InodeId write(DbfsFileSystem mount, String name) {
        FileSystem.Created created = mount.create(Caller.ROOT, InodeId.ROOT, Name.of(name), 0644, READ_WRITE);
        InodeId inode = created.entry().attributes().inode();
        mount.write(Caller.ROOT, inode, created.opened().handle(), 0, ByteBuffer.allocate(10));
        mount.fsync(inode, created.opened().handle(), false);
        mount.release(inode, created.opened().handle());
        mount.sync(Caller.ROOT);
        return inode;
    }
}
