package io.dbfs.client.inflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.TestMount;
import io.dbfs.client.codec.NameCalls;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.rpc.leader.FixedLocator;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long an operation waits for an unavailable server, in simulated time. */
final class OperationDeadlineTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private long now = 1;
    private final OperationsInFlight operations = new OperationsInFlight(() -> now);
    private final GroupCalls unavailable = new GroupCalls(
            "supernode",
            new FixedLocator(() -> List.of("server:1"), () -> now),
            address -> {
                throw Status.UNAVAILABLE.asRuntimeException();
            },
            RetryPolicy.of(TIMEOUT),
            new GroupCalls.Waits(
                    () -> now, nanos -> now += nanos, new Random(1), ThreadOperation::current, new LongAdder()));

    @BeforeEach
    void begin() {
        var _ = operations.begin("fsync", InodeId.ROOT, Caller.ROOT);
    }

    @AfterEach
    void end() {
        ThreadOperation.current().end();
        CurrentOperation.detectAbandoned(id -> false);
    }

    /** Sends a request, and returns how many timeouts have elapsed in total when it fails. */
    private long timeoutsAfterRequest() {
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> unavailable.call(NameCalls.statFilesystem()));
        return Math.round((double) now / TIMEOUT.toNanos());
    }

    @Test
    void allRequestsOfAnOperationShareOneTimeout() {
        for (int request = 0; request < 3; request++) {
            assertEquals(1, timeoutsAfterRequest());
        }
    }

    @Test
    void progressRestartsTheTimeout() {
        assertEquals(1, timeoutsAfterRequest());
        ThreadOperation.current().progressed();
        assertEquals(2, timeoutsAfterRequest());
    }

    @Test
    void anOperationOfAHardMountWaitsUntilItsProgramIsGone() {
        operations.setHard(true);
        CurrentOperation.detectAbandoned(id -> now > TimeUnit.SECONDS.toNanos(100));
        assertEquals(4, timeoutsAfterRequest());
    }

    @Test
    void theBackgroundWorkOfAHardMountHasATimeout() {
        operations.setHard(true);
        ThreadOperation.current().end();
        assertEquals(1, timeoutsAfterRequest());
        assertEquals(2, timeoutsAfterRequest());
    }
}
