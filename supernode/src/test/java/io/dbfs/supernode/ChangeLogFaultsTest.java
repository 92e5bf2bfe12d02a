package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.LogFollower;
import io.dbfs.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Leaders, other replicas and the consumer die at random while names are made. */
@Timeout(300)
final class ChangeLogFaultsTest {
    private static final int ROUNDS = 4;

    @TempDir
    Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Channels channels = new Channels();
    private final long seed = Seeds.ofRun();
    private final SplittableRandom random = new SplittableRandom(seed);

    /** What the consumer has taken in. It dies now and then, and begins again at its last position. */
    private final List<Change> consumed = new ArrayList<>();

    private ChangePosition position = ChangePosition.getDefaultInstance();

    @AfterEach
    void stop() {
        threads.shutdownNow();
        timer.shutdownNow();
        channels.close();
    }

    @Test
    void everyChangeIsToldOnceInOrderAndTheSameByEachReplica() throws Exception {
        System.out.println("seed " + seed);
        AtomicBoolean stop = new AtomicBoolean();
        try (SupernodeGroup group = new SupernodeGroup(folder, 3);
                SupernodeClient client = group.client()) {
            List<SupernodeServer> servers = group.startAll();
            Future<?> reporter = threads.submit(() -> group.reportUntil(stop));
            List<Future<Integer>> creators = List.of(
                    threads.submit(() -> group.createUntil(stop, "a")),
                    threads.submit(() -> group.createUntil(stop, "b")));
            for (int round = 0; round < ROUNDS; round++) {
                consume(group.addresses(), consumedNow() + random.nextInt(1, 200));
                if (random.nextBoolean()) {
                    group.restartLeader(client, servers);
                } else {
                    int any = random.nextInt(servers.size());
                    servers.get(any).close();
                    servers.set(any, group.start(any));
                }
            }
            stop.set(true);
            int created = 0;
            for (Future<Integer> creator : creators) {
                created += creator.get(120, TimeUnit.SECONDS);
            }
            reporter.get(60, TimeUnit.SECONDS);

            consume(group.addresses(), created);
            assertEquals(created, consumedNow(), "seed " + seed);
            assertEquals(created, new HashSet<>(names(consumed)).size(), "each name once; seed " + seed);
            for (String replica : group.addresses()) {
                assertEquals(names(consumed), names(all(replica, created)), "from " + replica + "; seed " + seed);
            }
        }
    }

    @Test
    void aReplicaThatIsCutOffSendsItsFollowersAway() throws Exception {
        try (SupernodeGroup group = new SupernodeGroup(folder, 3);
                SupernodeClient client = group.client()) {
            List<SupernodeServer> servers = group.startAll();
            client.openSession();
            Iterator<FollowReply> replies = ChangeLogGrpc.newBlockingStub(
                            channels.control(servers.get(0).address()))
                    .withDeadlineAfter(120, TimeUnit.SECONDS)
                    .follow(FollowRequest.getDefaultInstance());
            FollowReply last = replies.next();
            servers.get(1).close();
            servers.get(2).close();

            while (replies.hasNext()) {
                last = replies.next();
            }

            assertEquals(Errno.EAGAIN.code(), last.getRefusal().getErrno());
        }
    }

    private int consumedNow() {
        return names(consumed).size();
    }

    private static List<String> names(List<Change> changes) {
        return changes.stream()
                .filter(change -> change.getKind() == ChangeKind.CREATED)
                .map(change -> change.getName().toStringUtf8())
                .toList();
    }

    /** Follows from the last position on, until so many files are known, and then dies. */
    private void consume(List<String> replicas, int files) throws Exception {
        FollowRequest.Builder start = FollowRequest.newBuilder();
        if (position.getLogId() == 0) {
            start.setOldest(true);
        } else {
            start.setAfter(position);
        }
        follow(replicas, start.build(), consumed, files);
    }

    private List<Change> all(String replica, int files) throws Exception {
        List<Change> changes = new ArrayList<>();
        follow(List.of(replica), FollowRequest.newBuilder().setOldest(true).build(), changes, files);
        return changes;
    }

    private void follow(List<String> replicas, FollowRequest start, List<Change> into, int files) throws Exception {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        LogFollower[] follower = new LogFollower[1];
        follower[0] = new LogFollower(channels, () -> replicas, timer, start, new LogFollower.Consumer() {
            @Override
            public void onReply(FollowReply reply) {
                if (reached.isDone()) {
                    return;
                }
                into.addAll(reply.getChangesList());
                position = reply.getPosition();
                if (names(into).size() >= files) {
                    reached.complete(null);
                } else {
                    follower[0].proceed();
                }
            }

            @Override
            public void onEnd(FsException reason) {
                reached.completeExceptionally(reason);
            }
        });
        follower[0].start();
        try {
            reached.get(120, TimeUnit.SECONDS);
        } finally {
            follower[0].close();
        }
    }
}
