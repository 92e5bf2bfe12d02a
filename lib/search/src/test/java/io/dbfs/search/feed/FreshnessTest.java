package io.dbfs.search.feed;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Refusal;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    private boolean hasLeader = true;
    private long nowNanos;
    private final Freshness freshness = new Freshness(groups, channels, () -> nowNanos);

    FreshnessTest() {
        super(List.of(SUSPENDED, STOPPED, FOLLOWER, LEADER));
    }

    @Test
    void anIndexWithTheLastChangeOfTheLeaderIsFresh() throws Exception {
        assertTrue(isFreshAt(LAST_CHANGE));
    }

    @Test
    void anIndexBehindTheLeaderIsNotFresh() throws Exception {
        assertFalse(isFreshAt(LAST_CHANGE - 1));
    }

    @Test
    void anIndexIsNotFreshDuringAnElection() throws Exception {
        hasLeader = false;
        assertFalse(isFreshAt(LAST_CHANGE));
    }

    @Test
    void aLongOutageIsNotWaitedForButTheFirstChangeAfterItIs() throws Exception {
        hasLeader = false;
        waitOutOutage();

        hasLeader = true;
        assertFalse(isFreshAt(LAST_CHANGE - 1));
        hasLeader = false;
        assertFalse(isFreshAt(LAST_CHANGE), "the next election is waited for again");
    }

    @Test
    void anOutageThatWasLastSeenLongAgoDoesNotShortenTheWaitForAnElection() throws Exception {
        hasLeader = false;
        waitOutOutage();

        nowNanos += Duration.ofHours(1).toNanos();
        assertFalse(isFreshAt(LAST_CHANGE));
    }

    /** A mount waits for 10 s before it decides without an exact count. */
    private void waitOutOutage() throws Exception {
        long endNanos = nowNanos + Duration.ofSeconds(10).toNanos();
        while (!isFreshAt(LAST_CHANGE)) {
            assertTrue(nowNanos < endNanos, "the outage is still waited for");
        }
    }

    private boolean isFreshAt(long index) throws Exception {
        try (IndexedNamespace names = new IndexedNamespace();
                IndexFeed feed = names.feedAt(index, groups)) {
            return freshness.awaitAvailable(feed, System.nanoTime(), false);
        }
    }

    /** The suspended replica never answers a request for its log. Without a leader, each round takes a simulated second. */
    @Override
    Optional<Message.Builder> answer(String server, MethodDescriptor<?, ?> method) {
        if ("GetRoutes".equals(method.getBareMethodName())) {
            return Optional.of(GetRoutesReply.newBuilder());
        }
        if (!hasLeader) {
            if (server.equals(LEADER)) {
                nowNanos += Duration.ofSeconds(1).toNanos();
            }
            throw Status.UNAVAILABLE.asRuntimeException();
        }
        return switch (server) {
            case LEADER -> Optional.of(DescribeLogReply.newBuilder().setLastChange(LAST_CHANGE));
            case FOLLOWER ->
                Optional.of(DescribeLogReply.newBuilder()
                        .setRefusal(Refusal.newBuilder().setNotLeader(true)));
            case STOPPED -> throw Status.UNAVAILABLE.asRuntimeException();
            default -> Optional.empty();
        };
    }
}
