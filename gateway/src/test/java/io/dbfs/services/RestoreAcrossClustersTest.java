package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.files.RestoreProgress;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SetPolicyRequest;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restores in a system whose directory /mirrored has a policy that puts files into a second cluster. */
@Tag("slow")
@Timeout(120)
final class RestoreAcrossClustersTest extends RestoreSystem {
    private static final int SIZE = 100_000;

    private MemoryCluster second;

    /** Takes the snapshot "s" of /t, which has one file in each cluster. */
    @BeforeEach
    void addCluster() throws IOException {
        upload(as(ALICE), destination("/t/first").setMakeDirectories(true), random(SIZE));
        InodeId directory =
                InodeId.of(as(ALICE).makeDirectory(directory("/mirrored")).getInode());
        second = MemoryCluster.start("second", 3, List.of(supernode));
        closed.add(0, second);
        RegistryGrpc.RegistryBlockingStub registry = RegistryGrpc.newBlockingStub(supernodeChannel());
        Refusals.check(Refusals.in(registry.changeMirror(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.MIRROR)
                .setCluster("second")
                .setMirror("copy")
                .build())));
        closed.add(0, MemoryCluster.start("copy", 3, List.of(supernode)));
        SetPolicyRequest policy = SetPolicyRequest.newBuilder()
                .addDirectories(directory.value())
                .setMirrored(true)
                .build();
        Await.until("the mirror has reported", () -> !registry.setPolicy(policy).hasRefusal());
        upload(as(ALICE), destination("/mirrored/second"), random(SIZE + 1));
        update(as(ALICE), "/mirrored/second", file -> file.setRename(bytes("/t/second")));
        snapshot("s");
    }

    private Inode stored(String path) {
        GetInodesRequest request =
                GetInodesRequest.newBuilder().addIds(at(path).inode().value()).build();
        return NamesGrpc.newBlockingStub(supernodeChannel()).getInodes(request).getInodes(0);
    }

    private List<Integer> homes(String directory) {
        return List.of(
                stored(directory + "/first").getHomeCluster(),
                stored(directory + "/second").getHomeCluster());
    }

    private long bytesInSecondCluster() {
        AtomicLong bytes = new AtomicLong();
        IntStream.rangeClosed(1, 3).forEach(node -> second.store(node).scan(chunk -> bytes.addAndGet(chunk.length())));
        return bytes.get();
    }

    @Test
    void filesStayInTheirClustersUnlessThePolicyOfTheDestinationMovesThem() {
        List<Integer> homes = homes("/t");
        assertNotEquals(homes.get(0), homes.get(1));
        long before = bytesInSecondCluster();

        assertEquals(0, restore(ALICE, from("s", "/t").setTarget(bytes("/u"))).getCopiedBytes());
        assertEquals(homes, homes("/u"));
        assertEquals(before, bytesInSecondCluster());

        RestoreProgress moved = restore(ALICE, from("s", "/t").setTarget(bytes("/mirrored/u")));
        assertEquals(List.of((long) SIZE, SIZE + 1L), List.of(moved.getCopiedBytes(), moved.getSharedBytes()));
        assertEquals(List.of(homes.get(1), homes.get(1)), homes("/mirrored/u"));
        assertTrue(stored("/mirrored/u").getMirrored());
        assertArrayEquals(random(SIZE), read(ALICE, "/mirrored/u/first"));
        assertArrayEquals(random(SIZE + 1), read(ALICE, "/u/second"));
    }

    @Test
    void aClusterThatIsDownFailsTheRestoreAndLeavesNothing() {
        closed.remove(second);
        second.close();
        assertRefused("ETIMEDOUT", "", () -> restore(ROOT, from("s", "/t").setTarget(bytes("/u"))));
        assertEquals(List.of("/t", "/mirrored"), list("/", false));
    }
}
