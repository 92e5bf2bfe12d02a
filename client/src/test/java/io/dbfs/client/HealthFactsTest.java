package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.HandleId;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.BeginProfileRequest;
import io.dbfs.proto.GetActivityRequest;
import io.dbfs.proto.GetProfileRequest;
import io.dbfs.proto.GetSlowOperationsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ProcessFigures;
import io.dbfs.proto.ProfileRequest;
import io.dbfs.proto.ProfiledOperation;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SlowOperation;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the health checks need arrives at the supernode from real nodes and mounts. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
final class HealthFactsTest {
    private TestSystem system;
    private final Channels channels = new Channels();

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
    }

    @AfterEach
    void stop() {
        channels.close();
        system.close();
    }

    private GetStatusReply status() {
        return RegistryGrpc.newBlockingStub(channels.control(system.supernodeAddress()))
                .getStatus(GetStatusRequest.getDefaultInstance());
    }

    private Stream<SlowOperation> slow() {
        return HealthChecksGrpc.newBlockingStub(channels.control(system.supernodeAddress()))
                .getSlowOperations(GetSlowOperationsRequest.getDefaultInstance())
                .getMountsList()
                .stream()
                .flatMap(mount -> mount.getOperationsList().stream());
    }

    private SlowOperation awaitSlow(String what, Predicate<SlowOperation> expected) {
        CompletableFuture<SlowOperation> found = new CompletableFuture<>();
        Await.until(what, () -> {
            slow().filter(expected).forEach(found::complete);
            return found.isDone();
        });
        return found.join();
    }

    @Test
    void nodesReportTheirHostsDisksAndProcesses() {
        Await.until("all nodes have reported", () -> {
            List<NodeStatus> nodes = status().getClustersList().stream()
                    .flatMap(cluster -> cluster.getNodesList().stream())
                    .toList();
            return nodes.size() == 3
                    && nodes.stream()
                            .allMatch(node ->
                                    node.hasStorage() && !node.getHost().isEmpty() && isComplete(node.getProcess()));
        });
    }

    @Test
    void mountsAndSupernodesReportTheirProcesses() {
        var _ = system.patientMount();
        Await.until(
                "the mount has reported",
                () -> status().getMountsList().stream().anyMatch(mount -> isComplete(mount.getProcess())));
        assertTrue(isComplete(status().getSupernodes(0).getProcess()));
    }

    private static boolean isComplete(ProcessFigures process) {
        return process.getClockMillis() > 0 && process.getOpenFiles() > 0 && process.getHeapMaxBytes() > 0;
    }

    @Test
    void whoWaitsForALockIsListedWithItsHolder() {
        TestMount one = system.patientMount();
        TestMount two = system.patientMount();
        one.put("file", new byte[100]);
        Fd first = one.open("file", TestMount.READ_WRITE);
        Fd second = two.open("file", TestMount.READ_WRITE);
        Lock lock = new Lock(false, true, 0, 9, 42);
        one.fileSystem
                .lock(new LockOwner(first.inode(), first.handle(), 1), lock, false)
                .ask(Caller.ROOT)
                .join();
        CompletableFuture<Void> pending = two.fileSystem
                .lock(new LockOwner(second.inode(), second.handle(), 1), lock, true)
                .ask(Caller.ROOT);
        SlowOperation wait = awaitSlow("the holder is named", operation -> operation.getHolderPid() != 0);
        assertEquals("fcntl lock", wait.getOperation());
        assertEquals("lock of pid 42 on localhost", wait.getWaitsFor());
        assertEquals(second.inode().value(), wait.getInode());
        assertFalse(pending.isDone());
        one.fileSystem.unlock(new LockOwner(first.inode(), first.handle(), 1), lock);
        pending.join();
    }

    @Test
    void whoWaitsForAServerIsListedWithItsAddressUntilItAnswers() {
        LostReplies replies = new LostReplies();
        TestMount mount = system.patientMount(replies);
        Fd file = mount.create("file");
        mount.write(file, 0, "text");
        replies.refuse("Contents/Execute", Errno.EAGAIN);
        CompletableFuture<Void> stuck =
                Concurrently.run(() -> mount.fileSystem.tracked().fsync(file.inode(), file.handle(), false));
        SlowOperation wait = awaitSlow("the stuck operation", operation -> true);
        assertEquals("fsync", wait.getOperation());
        assertEquals(file.inode().value(), wait.getInode());
        assertEquals("cluster at " + system.cluster().leaderAddress(), wait.getWaitsFor());
        assertTrue(wait.getWaitingMillis() >= 1000, wait::toString);
        replies.refuse("", Errno.EAGAIN);
        stuck.join();
        Await.until("nothing is slow any more", () -> slow().findAny().isEmpty());
    }

    private ActivityRow busiest(ActivityGrouping grouping) {
        return HealthChecksGrpc.newBlockingStub(channels.control(system.supernodeAddress()))
                .getActivity(
                        GetActivityRequest.newBuilder().setGrouping(grouping).build())
                .getRowsList()
                .stream()
                .findFirst()
                .orElse(ActivityRow.getDefaultInstance());
    }

    @Test
    void whatIsDoneIsKnownByMountUserDirectoryAndNode() {
        TestMount mount = system.patientMount();
        FileSystem programs = mount.fileSystem.tracked();
        Caller user = new Caller(1234, 1234, 1);
        Fd file = mount.create("file");
        HandleId handle =
                programs.open(user, file.inode(), TestMount.READ_WRITE).handle();
        Map<ActivityGrouping, ActivityRow> seen = new EnumMap<>(ActivityGrouping.class);
        List<ActivityGrouping> groupings = List.of(
                ActivityGrouping.BY_MOUNT,
                ActivityGrouping.BY_USER,
                ActivityGrouping.BY_DIRECTORY,
                ActivityGrouping.BY_NODE);
        Await.until("all is reported", () -> {
            programs.write(user, file.inode(), handle, 0, ByteBuffer.allocate(1 << 20));
            programs.fsync(file.inode(), handle, false);
            for (ActivityGrouping grouping : groupings) {
                ActivityRow row = busiest(grouping);
                if (row.getBytesPerSecond() > 0) {
                    seen.put(grouping, row);
                }
            }
            return seen.size() == groupings.size();
        });
        assertEquals("1234", subject(seen, ActivityGrouping.BY_USER));
        assertEquals("/", subject(seen, ActivityGrouping.BY_DIRECTORY));
        seen.values().forEach(row -> assertTrue(row.getOperationsPerSecond() > 0, row::toString));
    }

    private static String subject(Map<ActivityGrouping, ActivityRow> rows, ActivityGrouping grouping) {
        return rows.getOrDefault(grouping, ActivityRow.getDefaultInstance()).getSubject();
    }

    @Test
    void aMountNotesItsSlowestOperationsWhileItIsProfiled() {
        TestMount mount = system.patientMount();
        FileSystem programs = mount.fileSystem.tracked();
        var _ = mount.in("directory");
        long session = status().getMounts(0).getSession();
        HealthChecksGrpc.HealthChecksBlockingStub checks =
                HealthChecksGrpc.newBlockingStub(channels.control(system.supernodeAddress()));
        BeginProfileRequest request = BeginProfileRequest.newBuilder()
                .setSession(session)
                .setProfile(ProfileRequest.newBuilder().setId(3).setDurationMillis(3000))
                .build();
        assertEquals("", checks.beginProfile(request).getRefusal().getMessage());
        assertEquals("", checks.beginProfile(request).getRefusal().getMessage(), "sent again");
        request = request.toBuilder()
                .setProfile(request.getProfile().toBuilder().setId(4))
                .build();
        assertEquals(
                Errno.EBUSY.code(), checks.beginProfile(request).getRefusal().getErrno());
        GetProfileRequest question =
                GetProfileRequest.newBuilder().setSession(session).setId(3).build();
        InodeId directory = mount.inode("directory");
        AtomicInteger number = new AtomicInteger();
        Await.until("the profile is complete", () -> {
            programs.makeDirectory(Caller.ROOT, directory, Name.of("new" + number.incrementAndGet()), 0755);
            return checks.getProfile(question).getReport().getComplete();
        });
        ProfiledOperation slowest = checks.getProfile(question).getReport().getOperations(0);
        assertEquals("mkdir", slowest.getOperation());
        assertEquals("/directory", slowest.getPath());
        assertEquals("supernode at " + system.supernodeAddress(), slowest.getWaitedFor());
        assertTrue(slowest.getDurationMicros() >= slowest.getWaitedMicros(), slowest::toString);
        assertEquals("", checks.beginProfile(request).getRefusal().getMessage(), "the first one is complete");
    }
}
