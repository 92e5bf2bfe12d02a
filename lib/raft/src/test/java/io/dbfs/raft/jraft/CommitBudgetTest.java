package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.memory.BytesMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one commit after the other costs a group of three, on a clock that advances by a millisecond for each. */
final class CommitBudgetTest {
    private static final int COMMITS = 400;
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    /** The size of a database page, which a synced overwrite commits inline. */
    private static final String PAGE = " ".repeat(4096);

    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    Path directory;

    private TestReplicas replicas;
    private long sequence;

    @BeforeEach
    void start() throws IOException {
        replicas = new TestReplicas(directory, 3, RegisterMachine.create(), ReadMode.LEASE, Duration.ofSeconds(1));
        replicas.awaitLeader();
        commit();
        replicas.awaitSameDigest();
        nanos.set(System.nanoTime());
        replicas.nanoTime = nanos::get;
    }

    @AfterEach
    void stop() {
        letTimeRun();
        replicas.close();
    }

    private void letTimeRun() {
        replicas.nanoTime = () -> nanos.addAndGet(MILLISECOND);
    }

    private void commit() {
        sequence++;
        replicas.propose(
                new Proposal<>(1, sequence, sequence, BytesMachine.command("fill k" + sequence + " 1" + PAGE)));
        nanos.addAndGet(MILLISECOND);
    }

    @Test
    void oneFollowerSyncsEachCommitAndStatesAreWrittenInBatches() {
        long logWrites = replicas.logWrites();
        Map<String, Integer> stateWrites = new HashMap<>();
        replicas.addresses()
                .forEach(each -> stateWrites.put(each, replicas.faults().writes(each)));

        for (int i = 0; i < COMMITS; i++) {
            commit();
        }
        letTimeRun();
        replicas.awaitSameDigest();

        // The leader and one follower write each entry; the other follower writes batches.
        long logged = replicas.logWrites() - logWrites;
        assertTrue(logged <= 2.2 * COMMITS, logged + " log writes");
        stateWrites.forEach((address, before) -> {
            int written = replicas.faults().writes(address) - before;
            assertTrue(written <= 0.2 * COMMITS, written + " state writes");
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void commitsContinueWithEitherFollowerAlone(int stopped) {
        for (int i = 0; i < 50; i++) {
            commit();
        }
        String leader = replicas.awaitLeader();
        letTimeRun();
        replicas.stop(replicas.addresses().stream()
                .filter(each -> !each.equals(leader))
                .toList()
                .get(stopped));

        for (int i = 0; i < 50; i++) {
            commit();
        }
        assertTrue(Long.parseLong(replicas.awaitSameDigest().split(":", 2)[0]) >= sequence);
    }
}
