package io.dbfs.services.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class WatchedTreeTest {
    private static final ServiceUser OTHER = new ServiceUser(2000, 200, Set.of(200));

    @Test
    @SuppressWarnings("try") // The cluster only has to run.
    void aChangeInARemovedDirectoryIsAGapIfItsPermissionsOrItsHistoryAreMissing() throws IOException {
        Channels channels = new Channels(TransportSecurity.off());
        try (SupernodeServer server = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster cluster = MemoryCluster.start("local", 3, List.of(server.address()));
                DbfsFileSystem mount =
                        DbfsFileSystem.connect(MountConfig.of(List.of(server.address()), "test", "localhost", "test"));
                ChangeLogs logs = new ChangeLogs(() -> List.of(server.address()), channels, () -> 0)) {
            InodeId gone = mount.makeDirectory(Caller.ROOT, InodeId.ROOT, Name.of("gone"), 0755)
                    .attributes()
                    .inode();
            mount.removeDirectory(Caller.ROOT, InodeId.ROOT, Name.of("gone"));
            mount.sync(Caller.ROOT);
            logs.groups();
            FollowReply.Builder oldLog = ChangeLogGrpc.newBlockingStub(channels.control(server.address()))
                    .follow(FollowRequest.newBuilder().setOldest(true).build())
                    .next()
                    .toBuilder();
            // Release 0.2 did not record the permissions.
            oldLog.getChangesBuilderList().forEach(change -> change.clearAccess());
            BiFunction<ServiceUser, Semaphore, String> replay = (user, capacity) -> {
                WatchTarget root = new WatchTarget(mount, user, new FilePath(List.of()), () -> InodeId.ROOT);
                try (WatchedTree tree = new WatchedTree(root, logs.namespace(), capacity, logs.caches())) {
                    tree.laterChanges().cover(oldLog.build());
                    tree.refresh();
                    return tree.entry(new NameInDirectory(gone, Name.of("f")))
                            .orElseThrow()
                            .toString();
                }
            };
            Semaphore capacity = new Semaphore(1);

            assertEquals("/gone/f", replay.apply(ServiceUser.ROOT, capacity));
            assertEquals(
                    Errno.ESPIPE,
                    assertThrows(FsException.class, () -> replay.apply(OTHER, capacity))
                            .errno());
            assertEquals(1, capacity.availablePermits());
            assertEquals(
                    Errno.ESPIPE,
                    assertThrows(FsException.class, () -> replay.apply(ServiceUser.ROOT, new Semaphore(0)))
                            .errno());
        }
    }
}
