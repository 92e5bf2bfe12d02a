package io.dbfs.test.services;

import static io.dbfs.test.services.VolumeCaller.refused;
import static io.dbfs.test.services.VolumeCaller.request;
import static io.grpc.Status.Code.ABORTED;
import static io.grpc.Status.Code.ALREADY_EXISTS;
import static io.grpc.Status.Code.DEADLINE_EXCEEDED;
import static io.grpc.Status.Code.INTERNAL;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.OUT_OF_RANGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.proto.csi.CapacityRange;
import io.dbfs.proto.csi.CreateVolumeRequest;
import io.dbfs.proto.csi.CreateVolumeSnapshotRequest;
import io.dbfs.proto.csi.DeleteVolumeSnapshotRequest;
import io.dbfs.proto.csi.ListVolumeSnapshotsReply;
import io.dbfs.proto.csi.ListVolumeSnapshotsRequest;
import io.dbfs.proto.csi.Volume;
import io.dbfs.proto.csi.VolumeSnapshot;
import io.dbfs.proto.csi.VolumeSource;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots and clones of volumes, through the socket of a {@code dbfs csi} process. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
final class VolumeSnapshotsIT {
    private static final long GIB = 1L << 30;
    private static final Duration WITHIN = Duration.ofSeconds(50);
    /** Enough that a test can act while the volume is being cloned. */
    private static final int MANY_FILES = 3000;

    private static final String DESCRIBE =
            "find . -printf '%p %y %m %U:%G %n %l %T@\\n' | sort; find . -type f | sort | xargs -r cksum";

    @TempDir
    static Path scratch;

    private static Deployment deployment;
    private static ServerProcess driver;
    private static VolumeCaller caller;

    @BeforeAll
    static void start() throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "only root may bind directories");
        deployment = Deployment.start(scratch.resolve("system"), 1, 2);
        Path socket = scratch.resolve("csi.sock");
        driver = deployment.storageDriver(socket, "host-1");
        driver.start();
        caller = new VolumeCaller(socket);
        fill("large", "seq " + MANY_FILES + " | while read -r n; do echo $n > $n; done");
    }

    @AfterAll
    static void end() {
        if (deployment != null) {
            caller.close();
            driver.close();
            Shell.tryRun(scratch, Duration.ofSeconds(20), "umount -l pod");
            deployment.close();
        }
    }

    @Test
    void aSnapshotOutlivesItsVolumeAndARestoredVolumeOutlivesTheSnapshot() {
        fill(
                "source",
                "mkdir -m 750 d; head -c 3M /dev/urandom > d/big; echo old > f; ln f d/link; ln -s f s; chown 7:8 f; chmod 4755 f");
        String before = in("source", DESCRIBE);
        VolumeSnapshot taken = snapshot("kept", "source");
        in("source", "echo new > f; rm d/big");
        caller.delete("source");

        assertEquals(taken.toBuilder().setReadyToUse(true).build(), ready("kept", "source"));
        assertEquals(GIB, taken.getSizeBytes());
        assertTrue(taken.getCreationTime().getSeconds() > 0);
        Volume restored = cloned("restored", 0, fromSnapshot("kept"));
        assertEquals(GIB, restored.getCapacityBytes());
        assertEquals(fromSnapshot("kept"), restored.getContentSource());
        assertEquals(before, in("restored", DESCRIBE));

        in("restored", "echo changed > f");
        assertEquals(
                2 * GIB, cloned("restored-again", 2 * GIB, fromSnapshot("kept")).getCapacityBytes());
        deleteSnapshot("kept");
        deleteSnapshot("kept");
        assertEquals(before, in("restored-again", DESCRIBE));
        assertEquals(restored, cloned("restored", 0, fromSnapshot("kept")));
        refused(NOT_FOUND, () -> create("too-late", 0, fromSnapshot("kept")));
        assertEquals("", in(".volume-snapshots", "ls -A | grep kept || true"));
    }

    @Test
    void aCloneIsIndependentOfItsSource() {
        fill("original", "echo one > f; touch locked; chattr +i locked");
        Volume clone = cloned("clone", GIB, fromVolume("original"));
        in("original", "echo two > f");
        assertEquals(clone, cloned("clone", GIB, fromVolume("original")));
        assertEquals(
                fromVolume("clone"), cloned("second", GIB, fromVolume("clone")).getContentSource());
        assertEquals("one\none\n", in(".", "cat clone/f second/f"));
        refused(ALREADY_EXISTS, () -> caller.create("clone", GIB));
        refused(ALREADY_EXISTS, () -> create("clone", GIB, fromVolume("large")));
        refused(ALREADY_EXISTS, () -> create("clone", 2 * GIB, fromVolume("original")));
        refused(ALREADY_EXISTS, () -> create("original", GIB, fromVolume("clone")));
        caller.delete("clone");
        assertEquals("one\n", in("second", "cat f"));
    }

    @Test
    void badRequestsAreRefused() {
        fill("plain", "true");
        var _ = ready("taken", "plain");
        refused(INVALID_ARGUMENT, () -> snapshot("", "plain"));
        refused(INVALID_ARGUMENT, () -> snapshot("x", ""));
        refused(INVALID_ARGUMENT, () -> deleteSnapshot(""));
        refused(NOT_FOUND, () -> snapshot("x", "none"));
        refused(NOT_FOUND, () -> snapshot("x", ".volume-snapshots"));
        refused(ALREADY_EXISTS, () -> snapshot("taken", "large"));
        refused(NOT_FOUND, () -> create("x", 0, fromVolume("none")));
        refused(NOT_FOUND, () -> create("x", 0, fromSnapshot("../plain")));
        refused(INVALID_ARGUMENT, () -> create("x", 0, fromSnapshot("")));
        refused(
                OUT_OF_RANGE,
                () -> caller.controller()
                        .createVolume(request("x", 0)
                                .setCapacityRange(CapacityRange.newBuilder().setLimitBytes(GIB - 1))
                                .setVolumeContentSource(fromSnapshot("taken"))
                                .build()));
        refused(NOT_FOUND, () -> caller.publish(".volume-snapshots", scratch.resolve("pod"), true));
        refused(ABORTED, () -> list(ListVolumeSnapshotsRequest.newBuilder().setStartingToken("none")));
        refused(
                INVALID_ARGUMENT,
                () -> list(ListVolumeSnapshotsRequest.newBuilder().setMaxEntries(-1)));
        deleteSnapshot("../plain");
        in(".", "test -d plain && test ! -e x && test ! -e .volume-snapshots/x");
    }

    @Test
    void snapshotsAreListedInPagesAndFiltered() {
        fill("listed", "true");
        fill("other", "true");
        List<VolumeSnapshot> all =
                List.of(ready("a", "listed"), ready("b", "other"), ready("c", "listed"), ready("d", "listed"));
        ListVolumeSnapshotsRequest.Builder ofVolume = ListVolumeSnapshotsRequest.newBuilder()
                .setSourceVolumeId("listed")
                .setMaxEntries(2);
        ListVolumeSnapshotsReply first = list(ofVolume);
        ListVolumeSnapshotsReply second = list(ofVolume.clone().setStartingToken(first.getNextToken()));
        assertEquals(List.of(2, 1), List.of(first.getEntriesCount(), second.getEntriesCount()));
        assertEquals("", second.getNextToken());
        assertEquals(
                Set.of(all.get(0), all.get(2), all.get(3)),
                Stream.of(first, second)
                        .flatMap(page -> snapshots(page).stream())
                        .collect(Collectors.toSet()));
        assertEquals(List.of(all.get(1)), listed("b"));
        assertEquals(List.of(), listed("none"));
        assertEquals(List.of(), snapshots(list(ofVolume.setSnapshotId("b"))));
        assertTrue(snapshots(list(ListVolumeSnapshotsRequest.newBuilder())).containsAll(all));
    }

    @Test
    void aDeletionStopsAClone() {
        Set<String> earlier = temporarySnapshots();
        beginClone("unwanted");
        assertFalse(earlier.containsAll(temporarySnapshots()));
        refused(ALREADY_EXISTS, () -> retried(() -> caller.create("unwanted", GIB)));
        retried(() -> caller.delete("unwanted"));
        assertFalse(snapshot("unwanted", "large").getReadyToUse());
        refused(ABORTED, () -> create("early", 0, fromSnapshot("unwanted")));
        retried(() -> deleteSnapshot("unwanted"));
        assertEquals(List.of(), listed("unwanted"));
        in(".", "test ! -e unwanted && test ! -e .volume-snapshots/unwanted");
        assertEquals("", in(".incomplete", "ls -A"));
        assertTrue(earlier.containsAll(temporarySnapshots()));
    }

    @Test
    void aRestartRepeatsACloneButNeverASnapshot() {
        beginClone("resumed");
        assertFalse(snapshot("interrupted", "large").getReadyToUse());
        driver.kill();
        in(".", "test ! -e resumed");
        driver.start();

        refused(INTERNAL, () -> snapshot("interrupted", "large"));
        assertEquals(List.of(), listed("interrupted"));
        refused(NOT_FOUND, () -> create("x", 0, fromSnapshot("interrupted")));
        deleteSnapshot("interrupted");
        var _ = cloned("resumed", GIB, fromVolume("large"));
        assertEquals(MANY_FILES + "\n", in("resumed", "cat * | sort -u | wc -l"));
        Await.until(
                "the incomplete clones are deleted",
                WITHIN,
                () -> in(".incomplete", "ls -A").isEmpty());
    }

    @Test
    void aPodSeesOnlyThePastOfItsOwnVolume() {
        fill("reused", "echo first tenant > secret");
        takeSystemSnapshot("first");
        caller.delete("reused");
        fill("reused", "echo second tenant > own");
        takeSystemSnapshot("second");
        Path pod = scratch.resolve("pod");
        caller.publish("reused", pod, false);
        Shell.run(pod, "rm own");
        assertEquals(".snapshots/second/own:second tenant\n", Shell.run(pod, "grep -r '' .snapshots"));
        Shell.run(
                pod,
                "test ! -e .snapshots/first && test ! -e .snapshots/second/../../../large && ! touch .snapshots/second/new 2> /dev/null");
        caller.unpublish("reused", pod);
    }

    /** Returns the names of the temporary snapshots. Those of a killed driver remain until they expire. */
    private static Set<String> temporarySnapshots() {
        return deployment
                .dbfs("snapshot", "list")
                .out()
                .lines()
                .filter(line -> line.contains("temporary"))
                .map(line -> line.strip().split(" +", -1)[0])
                .collect(Collectors.toSet());
    }

    private static void takeSystemSnapshot(String name) {
        DbfsCommand.Result result = deployment.dbfs("snapshot", "create", name);
        assertEquals(0, result.status(), result.err());
    }

    /** Starts to clone the large volume, as a sidecar does whose call times out. */
    private static void beginClone(String name) {
        CreateVolumeRequest request =
                request(name, GIB).setVolumeContentSource(fromVolume("large")).build();
        refused(
                DEADLINE_EXCEEDED,
                () -> caller.controller()
                        .withDeadlineAfter(200, TimeUnit.MILLISECONDS)
                        .createVolume(request));
        Await.until(
                "the clone has begun", WITHIN, () -> !in(".incomplete", "ls -A").isEmpty());
    }

    /** Repeats a call while it is refused with ABORTED, as a sidecar does. */
    private static void retried(Runnable call) {
        AtomicReference<StatusRuntimeException> failure = new AtomicReference<>();
        Await.until("the call is no longer aborted", WITHIN, () -> {
            try {
                call.run();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == ABORTED) {
                    return false;
                }
                failure.set(e);
            }
            return true;
        });
        if (failure.get() != null) {
            throw failure.get();
        }
    }

    private static void fill(String volume, String script) {
        in(caller.create(volume, GIB).getVolumeId(), script);
    }

    @CanIgnoreReturnValue
    private static String in(String volume, String script) {
        return Shell.run(deployment.mount().resolve("volumes").resolve(volume), script);
    }

    private static Volume create(String name, long bytes, VolumeSource source) {
        return caller.controller()
                .createVolume(
                        request(name, bytes).setVolumeContentSource(source).build())
                .getVolume();
    }

    private static Volume cloned(String name, long bytes, VolumeSource source) {
        retried(() -> create(name, bytes, source));
        return create(name, bytes, source);
    }

    private static VolumeSource fromSnapshot(String id) {
        return VolumeSource.newBuilder()
                .setSnapshot(VolumeSource.FromSnapshot.newBuilder().setSnapshotId(id))
                .build();
    }

    private static VolumeSource fromVolume(String id) {
        return VolumeSource.newBuilder()
                .setVolume(VolumeSource.FromVolume.newBuilder().setVolumeId(id))
                .build();
    }

    private static VolumeSnapshot snapshot(String name, String volume) {
        return caller.controller()
                .createSnapshot(CreateVolumeSnapshotRequest.newBuilder()
                        .setName(name)
                        .setSourceVolumeId(volume)
                        .build())
                .getSnapshot();
    }

    private static VolumeSnapshot ready(String name, String volume) {
        Await.until(
                "the snapshot is ready", WITHIN, () -> snapshot(name, volume).getReadyToUse());
        return snapshot(name, volume);
    }

    private static void deleteSnapshot(String id) {
        var _ = caller.controller()
                .deleteSnapshot(DeleteVolumeSnapshotRequest.newBuilder()
                        .setSnapshotId(id)
                        .build());
    }

    private static ListVolumeSnapshotsReply list(ListVolumeSnapshotsRequest.Builder request) {
        return caller.controller().listSnapshots(request.build());
    }

    private static List<VolumeSnapshot> listed(String id) {
        return snapshots(list(ListVolumeSnapshotsRequest.newBuilder().setSnapshotId(id)));
    }

    private static List<VolumeSnapshot> snapshots(ListVolumeSnapshotsReply page) {
        return page.getEntriesList().stream()
                .map(ListVolumeSnapshotsReply.Entry::getSnapshot)
                .toList();
    }
}
