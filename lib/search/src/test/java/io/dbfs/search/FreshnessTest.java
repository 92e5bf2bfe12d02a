package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.dbfs.common.FsException;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.Refusal;
import io.dbfs.search.Freshness.Progress;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An exact count needs the leader's last change, and must not wait for the replicas that are listed before the leader. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FreshnessTest extends ScriptedServers {
    private static final String SUSPENDED = "127.0.0.1:1";
    private static final String STOPPED = "127.0.0.1:2";
    private static final String FOLLOWER = "127.0.0.1:3";
    private static final String LEADER = "127.0.0.1:4";
    private static final long LAST_CHANGE = 7;

    private volatile boolean hasLeader = true;
    private volatile int failedRounds;
    private int suspendedRequests;
    private final GetRoutesReply.Builder routes = GetRoutesReply.newBuilder();
    private final Freshness freshness = new Freshness(
            groups, channels, () -> Duration.ofSeconds(failedRounds).toNanos());

    FreshnessTest() {
        super(List.of(SUSPENDED, STOPPED, FOLLOWER, LEADER));
    }

    @Test
    void anIndexWithTheLastChangeOfTheLeaderIsFresh() throws Exception {
        assertTrue(isFreshAt(LAST_CHANGE));
        assertEquals(Progress.COMPLETE, progressAt(LAST_CHANGE));
    }

    @Test
    void anIndexBehindTheLeaderIsNotFresh() throws Exception {
        assertFalse(isFreshAt(LAST_CHANGE - 1));
        assertEquals(Progress.BEHIND, progressAt(LAST_CHANGE - 1));
    }

    @Test
    void anExactCountIsPartialDuringAnElection() throws Exception {
        hasLeader = false;
        assertEquals(Progress.PARTIAL, progressAt(LAST_CHANGE));
    }

    @Test
    void anExactCountIsPartialWhileAClusterThatHasRecoveredOwesSizes() throws Exception {
        routes.addRoutesBuilder().setClusterId(1).addNodesBuilder().setAddress(LEADER);
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(LAST_CHANGE, groups)) {
            assertEquals(Progress.COMPLETE, freshness.awaitExact(feed, System.nanoTime()));

            names.index(names.create(IndexedNamespace.ROOT, "f", InodeType.REGULAR, 0644));
            assertEquals(Progress.PARTIAL, freshness.awaitExact(feed, System.nanoTime()));
        }
    }

    @Test
    void aTimeoutNamesTheCluster() throws Exception {
        routes.addRoutesBuilder()
                .setClusterId(1)
                .setClusterName("main")
                .addNodesBuilder()
                .setAddress(LEADER);
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(LAST_CHANGE, groups)) {
            names.index(names.create(IndexedNamespace.ROOT, "f", InodeType.REGULAR, 0644));
            AtomicLong seconds = new AtomicLong();
            Freshness hurried = new Freshness(
                    groups,
                    channels,
                    () -> Duration.ofSeconds(seconds.incrementAndGet()).toNanos());

            FsException failure = assertThrows(
                    FsException.class,
                    () -> hurried.await(feed, Duration.ofSeconds(20).toNanos()));

            assertEquals("cluster main did not report its file sizes in time", failure.getMessage());
        }
    }

    @Test
    void anExactCountIsPartialWhileAMirrorOwesSizes() throws Exception {
        routes.addRoutesBuilder().setClusterId(1).addNodesBuilder().setAddress(STOPPED);
        routes.addRoutesBuilder().setClusterId(2).addNodesBuilder().setAddress(LEADER);
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(LAST_CHANGE, groups)) {
            names.failOver();
            assertEquals(Progress.COMPLETE, freshness.awaitExact(feed, System.nanoTime()));

            names.index(names.create(IndexedNamespace.ROOT, "f", InodeType.REGULAR, 0644));
            assertEquals(Progress.PARTIAL, freshness.awaitExact(feed, System.nanoTime()));
        }
    }

    @Test
    void severalGroupsWithoutALeaderCountAsDownAsSoonAsOneWould() throws Exception {
        for (int cluster = 1; cluster <= 3; cluster++) {
            routes.addRoutesBuilder().setClusterId(cluster).addNodesBuilder().setAddress(LEADER);
        }
        hasLeader = false;
        while (progressAt(LAST_CHANGE) != Progress.COMPLETE) {
            assertTrue(failedRounds < 10, "a mount waits for only 10 s");
        }
    }

    @Test
    void aSuspendedClusterDoesNotDelayTheRequestToAnother() throws Exception {
        for (int cluster = 1; cluster <= 2; cluster++) {
            routes.addRoutesBuilder().setClusterId(cluster).addNodesBuilder().setAddress(SUSPENDED);
        }
        assertEquals(3, groups.groups().size());
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(LAST_CHANGE, groups)) {
            assertThrows(InterruptedException.class, () -> {
                // The first wait for a reply ends at once.
                Thread.currentThread().interrupt();
                freshness.awaitExact(feed, System.nanoTime());
            });
        }
        assertEquals(3, suspendedRequests, "one request for the namespace and one for each cluster");
    }

    @Test
    void aListingAsksAGroupWithoutALeaderOnlyOnce() throws Exception {
        hasLeader = false;
        assertTrue(isFreshAt(LAST_CHANGE - 1));
        assertTrue(isFreshAt(LAST_CHANGE - 1));
        assertEquals(1, failedRounds);
    }

    @Test
    void aLongOutageIsNotWaitedForButTheFirstChangeAfterItIs() throws Exception {
        hasLeader = false;
        while (progressAt(LAST_CHANGE) != Progress.COMPLETE) {
            assertTrue(failedRounds < 10, "a mount waits for only 10 s");
        }

        hasLeader = true;
        assertEquals(Progress.BEHIND, progressAt(LAST_CHANGE - 1));
        hasLeader = false;
        assertEquals(Progress.PARTIAL, progressAt(LAST_CHANGE), "the next election is waited for again");
    }

    private boolean isFreshAt(long index) throws Exception {
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(index, groups)) {
            return freshness.awaitAvailable(feed, System.nanoTime());
        }
    }

    private Progress progressAt(long index) throws Exception {
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(index, groups)) {
            return freshness.awaitExact(feed, System.nanoTime());
        }
    }

    /** The suspended replica never answers a request for its log. Without a leader, each round takes a simulated second. */
    @Override
    synchronized Optional<Message.Builder> answer(String server, MethodDescriptor<?, ?> method) {
        if ("GetRoutes".equals(method.getBareMethodName())) {
            return Optional.of(routes);
        }
        if (!hasLeader) {
            if (server.equals(LEADER)) {
                failedRounds++;
            }
            throw Status.UNAVAILABLE.asRuntimeException();
        }
        return switch (server) {
            case LEADER -> Optional.of(DescribeLogReply.newBuilder().setLastChange(LAST_CHANGE));
            case FOLLOWER ->
                Optional.of(DescribeLogReply.newBuilder()
                        .setRefusal(Refusal.newBuilder().setNotLeader(true)));
            case STOPPED -> throw Status.UNAVAILABLE.asRuntimeException();
            default -> {
                suspendedRequests++;
                yield Optional.empty();
            }
        };
    }
}
