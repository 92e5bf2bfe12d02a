package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.Role;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StorageClass;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.Await;
import io.grpc.Channel;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mounts, the supernode and a cluster with two replicas by default on three nodes. */
@Tag("slow")
final class StorageClassTest {
    private static final byte[] LARGE = new byte[300_000];

    @Test
    void filesGetTheReplicasOfTheirDirectoryAndFollowChanges() throws IOException {
        try (TestSystem system = new TestSystem();
                Channels admin = system.channels(TestCertificates.identity(Role.ADMIN, "one"))) {
            Channel leader = admin.control(system.cluster().leaderAddress());
            MembersGrpc.MembersBlockingStub members = MembersGrpc.newBlockingStub(leader);
            Await.until(
                    "all nodes have reported their space",
                    () -> members.listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                            .allMatch(node -> node.getUsableFreeBytes() > 0));
            TestMount mount = system.leasingMount();
            TestMount scratch = mount.in("scratch");
            TestMount precious = mount.in("precious");
            TestMount other = system.patientMount();
            setClass(admin, system, other.inode("scratch"), 1);
            setClass(admin, system, other.inode("precious"), 3);

            TestMount.Fd single = scratch.create("file");
            scratch.write(single, 0, LARGE);
            scratch.fsync(single);
            scratch.close(single);
            assertEquals(1, replicas(leader, single.inode()));

            Await.until(
                    "df shows more space for one replica",
                    () -> freeBytes(mount, single.inode()) > freeBytes(mount, InodeId.ROOT) * 3 / 2);

            TestMount leased = precious.in("leased");
            leased.put("large", LARGE);
            leased.put("small", new byte[2000]);
            mount.put("usual", LARGE);
            InodeId usual = mount.inode("usual");
            InodeId large = leased.inode("large");
            // Another mount recalls the lease, which stores the deferred contents.
            InodeId small = other.in("precious").in("leased").inode("small");
            assertEquals(2, replicas(leader, usual));
            assertEquals(3, replicas(leader, large));
            assertEquals(3, system.pack(small).getReplicasCount());

            Refusals.check(members.setFileClasses(SetFileClassesRequest.newBuilder()
                            .addInodes(single.inode().value())
                            .setStorageClass(StorageClass.newBuilder().setReplicas(3))
                            .build())
                    .getRefusal());
            Refusals.check(members.setReplicas(
                            SetReplicasRequest.newBuilder().setReplicas(1).build())
                    .getRefusal());
            Await.until(
                    "the changes are applied",
                    () -> replicas(leader, single.inode()) == 3 && replicas(leader, usual) == 1);
            assertEquals(3, replicas(leader, large));
            assertArrayEquals(LARGE, other.get("usual"));

            // This mount still has placements and a minimum for two replicas.
            TestMount.Fd later = mount.create("later");
            mount.write(later, 0, LARGE);
            mount.fsync(later);
            mount.close(later);
            assertEquals(1, replicas(leader, later.inode()));

            String refusal = members.setReplicas(
                            SetReplicasRequest.newBuilder().setReplicas(2).build())
                    .getRefusal()
                    .getMessage();
            assertTrue(refusal.contains("2 replicas need 2 hosts, but the cluster has nodes on 1 host"), refusal);
        }
    }

    private static void setClass(Channels admin, TestSystem system, InodeId directory, int replicas) {
        Refusals.check(NamesGrpc.newBlockingStub(admin.control(system.supernodeAddress()))
                .setStorageClass(SetStorageClassRequest.newBuilder()
                        .addInodes(directory.value())
                        .setStorageClass(StorageClass.newBuilder().setReplicas(replicas))
                        .build())
                .getRefusal());
    }

    private static long freeBytes(TestMount mount, InodeId inode) {
        return mount.fileSystem.statFilesystem(Caller.ROOT, inode).freeBytes();
    }

    private static int replicas(Channel leader, InodeId file) {
        return ContentsGrpc.newBlockingStub(leader)
                .getExtents(GetExtentsRequest.newBuilder()
                        .setInode(file.value())
                        .setLength(Long.MAX_VALUE)
                        .setLocatePacks(true)
                        .build())
                .getChunks(0)
                .getReplicasCount();
    }
}
