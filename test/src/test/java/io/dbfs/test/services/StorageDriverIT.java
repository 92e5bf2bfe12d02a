package io.dbfs.test.services;

import static io.dbfs.test.services.VolumeCaller.capability;
import static io.dbfs.test.services.VolumeCaller.publication;
import static io.dbfs.test.services.VolumeCaller.refused;
import static io.dbfs.test.services.VolumeCaller.request;
import static io.grpc.Status.Code.ABORTED;
import static io.grpc.Status.Code.ALREADY_EXISTS;
import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.OUT_OF_RANGE;
import static io.grpc.Status.Code.UNIMPLEMENTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.CreateVolumeRequest;
import io.dbfs.proto.csi.GetCapacityRequest;
import io.dbfs.proto.csi.InfoRequest;
import io.dbfs.proto.csi.ListVolumesReply;
import io.dbfs.proto.csi.ListVolumesRequest;
import io.dbfs.proto.csi.NoFields;
import io.dbfs.proto.csi.PublishVolumeRequest;
import io.dbfs.proto.csi.RegisteredPlugin;
import io.dbfs.proto.csi.RegistrationStatus;
import io.dbfs.proto.csi.UnpublishVolumeRequest;
import io.dbfs.proto.csi.ValidateVolumeReply;
import io.dbfs.proto.csi.ValidateVolumeRequest;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeCapability;
import io.dbfs.proto.csi.VolumeSource;
import io.dbfs.proto.csi.VolumeStatsRequest;
import io.dbfs.proto.csi.VolumeUsage;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code dbfs csi} as Kubernetes calls it: every call of the interface, and every error that it asks for. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
final class StorageDriverIT {
    private static final NoFields NOTHING = NoFields.getDefaultInstance();
    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;

    @TempDir
    static Path scratch;

    private static Deployment deployment;
    private static ServerProcess driver;
    private static VolumeCaller caller;

    @BeforeAll
    static void start() throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "only root may bind directories");
        deployment = DefaultSystem.get();
        Path socket = scratch.resolve("csi.sock");
        driver = deployment.storageDriver(socket, "host-1");
        driver.start();
        caller = new VolumeCaller(socket);
    }

    @AfterAll
    static void end() {
        if (deployment != null) {
            caller.close();
            driver.close();
            Shell.tryRun(
                    scratch,
                    Duration.ofSeconds(20),
                    "for at in pods/* container; do while umount -l \"$at\" 2> /dev/null; do :; done; done");
            Shell.run(deployment.mount(), "rm -rf volumes");
        }
    }

    @Test
    void itSaysWhoItIsAndWhatItCan() {
        assertEquals("csi.dbfs.io", caller.identity().getPluginInfo(NOTHING).getName());
        assertFalse(caller.identity().getPluginInfo(NOTHING).getVendorVersion().isEmpty());
        assertEquals(2, caller.identity().getPluginCapabilities(NOTHING).getCapabilitiesCount());
        assertTrue(caller.identity().probe(NOTHING).getReady().getValue());
        assertEquals(7, caller.controller().controllerGetCapabilities(NOTHING).getCapabilitiesCount());
        assertEquals(2, caller.node().nodeGetCapabilities(NOTHING).getCapabilitiesCount());
        assertEquals("host-1", caller.node().nodeGetInfo(NOTHING).getNodeId());
    }

    @Test
    void theKubeletLearnsWhereItIs() {
        try (VolumeCaller kubelet = new VolumeCaller(scratch.resolve("csi.dbfs.io-reg.sock"))) {
            RegisteredPlugin plugin = kubelet.registration().getInfo(InfoRequest.getDefaultInstance());
            assertEquals("CSIPlugin", plugin.getType());
            assertEquals("csi.dbfs.io", plugin.getName());
            assertEquals(scratch.resolve("csi.sock").toString(), plugin.getEndpoint());
            assertEquals(List.of("1.0.0"), plugin.getSupportedVersionsList());
            for (RegistrationStatus status : List.of(
                    RegistrationStatus.newBuilder().setPluginRegistered(true).build(),
                    RegistrationStatus.newBuilder().setError("too old").build())) {
                var _ = kubelet.registration().notifyRegistrationStatus(status);
            }
        }
    }

    @Test
    void whatItCannotIsRefused() {
        refused(UNIMPLEMENTED, () -> caller.controller().controllerPublishVolume(NOTHING));
        refused(UNIMPLEMENTED, () -> caller.controller().controllerUnpublishVolume(NOTHING));

        refused(UNIMPLEMENTED, () -> caller.node().nodeStageVolume(NOTHING));
        refused(UNIMPLEMENTED, () -> caller.node().nodeUnstageVolume(NOTHING));
        refused(UNIMPLEMENTED, () -> caller.node().nodeExpandVolume(NOTHING));
    }

    @Test
    void aVolumeIsCreatedOnceAndDeletedOnce() {
        String id = caller.create("pvc-1", GIB).getVolumeId();
        assertEquals("pvc-1", id);
        Shell.run(
                deployment.mount(),
                "cd volumes/pvc-1 && mkdir -p a/b && touch a/b/c a/d e && ln -s / f && mkdir -p " + "n/".repeat(200));
        assertEquals(id, caller.create("pvc-1", GIB).getVolumeId());
        assertEquals(GIB, caller.create("pvc-1", GIB / 2).getCapacityBytes(), "it fits the second wish as well");
        refused(ALREADY_EXISTS, () -> caller.create("pvc-1", 2 * GIB));
        caller.delete(id);
        caller.delete(id);
        caller.delete("../../etc");
        assertEquals("", Shell.run(deployment.mount(), "ls -A volumes | grep pvc-1 || true"));
    }

    @Test
    void aVolumeAndItsCloneShowTheirOwnSize() {
        Path pod = published(caller.create("sized", GIB).getVolumeId(), GIB);
        Shell.run(pod, "head -c 1048576 /dev/urandom >f && mkdir d");
        VolumeStatsRequest request = VolumeStatsRequest.newBuilder()
                .setVolumeId("sized")
                .setVolumePath(pod.toString())
                .build();
        Await.until(
                "the volume's own bytes and inodes are reported",
                Duration.ofMinutes(1),
                () -> caller.node().nodeGetVolumeStats(request).getUsageList().stream()
                        .map(usage -> usage.getUnit() + " " + usage.getUsed())
                        .toList()
                        .equals(List.of("BYTES 1048576", "INODES 2")));
        assertEquals(GIB, caller.node().nodeGetVolumeStats(request).getUsage(0).getTotal());
        Path clone = published(caller.cloneOf("sized", "sized-clone").getVolumeId(), GIB);
        remove("sized", pod);
        remove("sized-clone", clone);
    }

    @Test
    void aVolumeWithOnlyAnUpperBoundIsLimitedToIt() {
        caller.create("unbounded", 0);
        CapacityRange range = CapacityRange.newBuilder().setLimitBytes(4 * MIB).build();
        CreateVolumeRequest.Builder clone = request("bounded-clone", 0);
        clone.getVolumeContentSourceBuilder().getVolumeBuilder().setVolumeId("unbounded");
        for (CreateVolumeRequest.Builder request : List.of(request("bounded", 0), clone)) {
            Volume volume = caller.controller()
                    .createVolume(request.setCapacityRange(range).build())
                    .getVolume();
            assertEquals(4 * MIB, volume.getCapacityBytes());
            assertEquals(
                    volume, caller.controller().createVolume(request.build()).getVolume());
            remove(volume.getVolumeId(), published(volume.getVolumeId(), 4 * MIB));
        }
        caller.delete("unbounded");
    }

    @Test
    void aVolumeStopsItsWriterUntilItIsExpanded() {
        String id = caller.create("small", 4 * MIB).getVolumeId();
        Path pod = published(id, 4 * MIB);
        String write =
                "LC_ALL=C dd if=/dev/urandom of=f bs=1M count=6 iflag=fullblock oflag=append conv=notrunc status=none 2>&1; stat -c %s f";
        String stopped = Shell.run(pod, "{ " + write + "; } || true");
        assertTrue(stopped.endsWith("Disk quota exceeded\n" + 4 * MIB + "\n"), stopped);

        assertEquals(10 * MIB, caller.expand(id, 10 * MIB, 0));
        assertEquals(10 * MIB + "\n", Shell.run(pod, write));
        assertEquals(10 * MIB, caller.expand(id, 10 * MIB, 0));
        assertEquals(10 * MIB, caller.expand(id, MIB, 0), "it never shrinks");
        assertEquals(10 * MIB, caller.create(id, 4 * MIB).getCapacityBytes());
        refused(OUT_OF_RANGE, () -> caller.expand(id, MIB, 2 * MIB));
        refused(INVALID_ARGUMENT, () -> caller.expand(id, 0, 0));
        refused(INVALID_ARGUMENT, () -> caller.expand("", MIB, 0));
        refused(NOT_FOUND, () -> caller.expand("none", MIB, 0));
        remove(id, pod);
    }

    @Test
    void anEarlierVolumeGetsItsQuotaOnlyByExpansion() {
        var _ = caller.create("earlier", 0);
        Path volume = deployment.mount().resolve("volumes/earlier");
        Shell.run(volume, "setfattr -n trusted.dbfs.volume -v 4096 .");
        assertEquals(4096, caller.create("earlier", 4096).getCapacityBytes());
        Shell.run(volume, "head -c 1048576 /dev/urandom >f");
        assertEquals(2 * MIB, caller.expand("earlier", 2 * MIB, 0));
        remove("earlier", published("earlier", 2 * MIB));
    }

    private static Path published(String id, long bytes) {
        Path pod = scratch.resolve("pods/" + id);
        caller.publish(id, pod, false);
        Await.until(
                "df shows the size of " + id,
                Duration.ofMinutes(1),
                () -> Shell.run(pod, "df -B1 --output=size . | tail -1").strip().equals(Long.toString(bytes)));
        return pod;
    }

    private static void remove(String id, Path pod) {
        caller.unpublish(id, pod);
        caller.delete(id);
    }

    @Test
    void thePodsGroupIsAppliedOnce() {
        String id = caller.create("grouped", 0).getVolumeId();
        Path volume = deployment.mount().resolve("volumes/grouped");
        Shell.run(volume, "umask 077; mkdir sub; touch sub/old ../outside; ln -s ../outside link");
        publishWithGroup(id, "pods/first", "2000");
        assertEquals(
                "2000 2777\n2000 2770\n2000 660\n0 600\n",
                Shell.run(volume, "stat -c '%g %a' . sub sub/old ../outside"));

        Shell.run(volume, "chmod 600 sub/old; rm ../outside");
        publishWithGroup(id, "pods/second", "2000");
        publishWithGroup(id, "pods/first", "3000");
        assertEquals("2000 600\n", Shell.run(volume, "stat -c '%g %a' sub/old"));
        refused(INVALID_ARGUMENT, () -> publishWithGroup(id, "pods/third", "staff"));
        caller.unpublish(id, scratch.resolve("pods/first"));
        caller.unpublish(id, scratch.resolve("pods/second"));
        caller.delete(id);
    }

    private static void publishWithGroup(String volume, String target, String group) {
        PublishVolumeRequest.Builder request =
                VolumeCaller.publication(volume, scratch.resolve(target).toString());
        request.getVolumeCapabilityBuilder().getMountBuilder().setVolumeMountGroup(group);
        var _ = caller.node().nodePublishVolume(request.build());
    }

    @Test
    void aNameThatIsNoFileNameGetsOne() {
        String strange = "/a volume/\u00e4".repeat(8);
        String id = caller.create(strange, 0).getVolumeId();
        assertEquals(id, caller.create(strange, 0).getVolumeId());
        assertNotEquals(id, caller.create(strange + "/", 0).getVolumeId());
        assertTrue(id.matches("[a-z0-9-]{1,128}"), id);
    }

    @Test
    void directoriesOfOthersAreNoVolumes() {
        Shell.run(deployment.mount(), "mkdir -p volumes/own && touch volumes/own/file");
        refused(ALREADY_EXISTS, () -> caller.create("own", 0));
        refused(FAILED_PRECONDITION, () -> caller.delete("own"));
        Shell.run(deployment.mount(), "test -e volumes/own/file");
    }

    @Test
    void impossibleWishesAreRefused() {
        refused(INVALID_ARGUMENT, () -> caller.create("", 0));
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .createVolume(request("x", 0).clearVolumeCapabilities().build()));
        for (VolumeCapability.Builder wrong : List.of(
                capability().clearAccessMode(),
                capability().clearMount(),
                capability().setBlock(VolumeCapability.BlockVolume.getDefaultInstance()),
                capability().setMount(VolumeCapability.MountVolume.newBuilder().setFsType("ext4")),
                capability().setMount(VolumeCapability.MountVolume.newBuilder().addMountFlags("discard")))) {
            refused(
                    INVALID_ARGUMENT,
                    () -> caller.controller()
                            .createVolume(
                                    request("x", 0).addVolumeCapabilities(wrong).build()));
        }
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .createVolume(
                                request("x", 0).putParameters("replicas", "3").build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .createVolume(request("x", 0)
                                .setVolumeContentSource(VolumeSource.getDefaultInstance())
                                .build()));
        refused(
                OUT_OF_RANGE,
                () -> caller.controller()
                        .createVolume(request("x", 0)
                                .setCapacityRange(CapacityRange.newBuilder()
                                        .setRequiredBytes(2)
                                        .setLimitBytes(1))
                                .build()));
        refused(INVALID_ARGUMENT, () -> caller.delete(""));
    }

    @Test
    void capabilitiesAreConfirmedOrNot() {
        String id = caller.create("checked", 0).getVolumeId();
        ValidateVolumeRequest possible = ValidateVolumeRequest.newBuilder()
                .setVolumeId(id)
                .addVolumeCapabilities(capability())
                .build();
        ValidateVolumeReply confirmed = caller.controller().validateVolumeCapabilities(possible);
        assertEquals(
                possible.getVolumeCapabilitiesList(), confirmed.getConfirmed().getVolumeCapabilitiesList());
        ValidateVolumeReply not = caller.controller()
                .validateVolumeCapabilities(possible.toBuilder()
                        .addVolumeCapabilities(capability().setBlock(VolumeCapability.BlockVolume.getDefaultInstance()))
                        .build());
        assertFalse(not.hasConfirmed());
        assertFalse(not.getMessage().isEmpty());
        refused(
                NOT_FOUND,
                () -> caller.controller()
                        .validateVolumeCapabilities(
                                possible.toBuilder().setVolumeId("none").build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .validateVolumeCapabilities(
                                possible.toBuilder().clearVolumeId().build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .validateVolumeCapabilities(
                                possible.toBuilder().clearVolumeCapabilities().build()));
    }

    @Test
    void volumesAreListedInParts() {
        for (int i = 0; i < 5; i++) {
            caller.create("listed-" + i, GIB);
        }
        List<String> listed = new ArrayList<>();
        String token = "";
        do {
            ListVolumesReply page = caller.controller()
                    .listVolumes(ListVolumesRequest.newBuilder()
                            .setMaxEntries(2)
                            .setStartingToken(token)
                            .build());
            assertTrue(page.getEntriesCount() <= 2);
            page.getEntriesList().forEach(entry -> listed.add(entry.getVolume().getVolumeId()));
            token = page.getNextToken();
        } while (!token.isEmpty());
        listed.removeIf(id -> !id.startsWith("listed-"));
        assertEquals(
                List.of("listed-0", "listed-1", "listed-2", "listed-3", "listed-4"),
                listed.stream().sorted().toList());
        refused(
                ABORTED,
                () -> caller.controller()
                        .listVolumes(ListVolumesRequest.newBuilder()
                                .setStartingToken("none")
                                .build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.controller()
                        .listVolumes(ListVolumesRequest.newBuilder()
                                .setMaxEntries(-1)
                                .build()));
    }

    @Test
    void theSystemsSpaceIsThatOfNewVolumes() {
        GetCapacityRequest any = GetCapacityRequest.getDefaultInstance();
        assertTrue(caller.controller().getCapacity(any).getAvailableCapacity() > 0);
        GetCapacityRequest block = GetCapacityRequest.newBuilder()
                .addVolumeCapabilities(capability().setBlock(VolumeCapability.BlockVolume.getDefaultInstance()))
                .build();
        assertEquals(0, caller.controller().getCapacity(block).getAvailableCapacity());
    }

    @Test
    void aContainerKeepsItsVolumeWhenTheDriverIsKilled() {
        String id = caller.create("pvc-2", 0).getVolumeId();
        Path pod = scratch.resolve("pods/one");
        Path reader = scratch.resolve("pods/two");
        caller.publish(id, pod, false);
        caller.publish(id, pod, false);
        caller.publish(id, reader, true);
        caller.publish(id, reader, true);
        refused(ALREADY_EXISTS, () -> caller.publish(id, reader, false));
        refused(ALREADY_EXISTS, () -> caller.publish(id, pod, true));
        String other = caller.create("pvc-3", 0).getVolumeId();
        refused(ALREADY_EXISTS, () -> caller.publish(other, pod, false));
        Shell.run(scratch, "echo one > pods/one/f && grep one pods/two/f && ! touch pods/two/g 2> /dev/null");
        driver.kill();
        Shell.run(scratch, "echo two >> pods/one/f && test \"$(wc -l < pods/two/f)\" = 2");
        driver.start();
        caller.publish(id, pod, false);
        VolumeUsage usage = caller.node()
                .nodeGetVolumeStats(VolumeStatsRequest.newBuilder()
                        .setVolumeId(id)
                        .setVolumePath(pod.toString())
                        .build())
                .getUsage(0);
        assertTrue(usage.getAvailable() > 0 && usage.getTotal() >= usage.getAvailable(), usage::toString);
        caller.unpublish(id, pod);
        caller.unpublish(id, pod);
        caller.unpublish(id, reader);
        Shell.run(scratch, "test ! -e pods/one && test ! -e pods/two");
        Shell.run(deployment.mount(), "test \"$(wc -l < volumes/pvc-2/f)\" = 2");
    }

    @Test
    void aVolumeComesBackWithTheHostsMount() {
        String id = caller.create("pvc-4", 0).getVolumeId();
        // A running container sees the mounts that the host adds to its volume.
        Shell.run(
                scratch,
                "mkdir -p pods/shared container && mount --bind pods/shared pods/shared"
                        + " && mount --make-shared pods/shared");
        Path pod = scratch.resolve("pods/shared/three");
        caller.publish(id, pod, false);
        Shell.run(
                scratch,
                "mount --bind pods/shared/three container && mount --make-slave container"
                        + " && echo kept > container/f");
        deployment.remount();
        String log = deployment.mountProcess().log();
        assertTrue(log.contains("write-back ended"), "the mount waits for containers until its time is over:\n" + log);
        caller.publish(id, pod, false);
        Shell.run(scratch, "grep kept pods/shared/three/f && grep kept container/f");
        caller.unpublish(id, pod);
        Shell.run(scratch, "test ! -e pods/shared/three && umount -l container");
    }

    @Test
    void publishingWithoutWhatItNeedsIsRefused() {
        String id = caller.create("pvc-5", 0).getVolumeId();
        String target = scratch.resolve("pods/four").toString();
        refused(
                INVALID_ARGUMENT,
                () -> caller.node().nodePublishVolume(publication("", target).build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node().nodePublishVolume(publication(id, "").build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node()
                        .nodePublishVolume(publication(id, "relative").build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node()
                        .nodePublishVolume(
                                publication(id, target).clearVolumeCapability().build()));
        refused(
                NOT_FOUND,
                () -> caller.node()
                        .nodePublishVolume(publication("none", target).build()));
        refused(
                NOT_FOUND,
                () -> caller.node()
                        .nodePublishVolume(publication("../volumes", target).build()));
        UnpublishVolumeRequest nowhere =
                UnpublishVolumeRequest.newBuilder().setVolumeId(id).build();
        refused(INVALID_ARGUMENT, () -> caller.node().nodeUnpublishVolume(nowhere));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node()
                        .nodeUnpublishVolume(UnpublishVolumeRequest.newBuilder()
                                .setTargetPath(target)
                                .build()));
        VolumeStatsRequest stats = VolumeStatsRequest.newBuilder()
                .setVolumeId(id)
                .setVolumePath(target)
                .build();
        refused(NOT_FOUND, () -> caller.node().nodeGetVolumeStats(stats));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node()
                        .nodeGetVolumeStats(stats.toBuilder().clearVolumeId().build()));
        refused(
                INVALID_ARGUMENT,
                () -> caller.node()
                        .nodeGetVolumeStats(stats.toBuilder().clearVolumePath().build()));
    }
}
