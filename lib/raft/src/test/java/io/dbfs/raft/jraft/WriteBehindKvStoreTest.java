package io.dbfs.raft.jraft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.KvStore;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.raft.DurableKvStore;
import io.dbfs.raft.DurableMemoryStore;
import io.dbfs.raft.KvStoreContract;
import io.dbfs.testing.Concurrently;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class WriteBehindKvStoreTest extends KvStoreContract {
    private static final int COMMITS = 20_000;
    private static final byte[] KEY = "key".getBytes(ISO_8859_1);

    private final AtomicLong nanos = new AtomicLong();
    private final DurableMemoryStore behind = new DurableMemoryStore();
    private final WriteBehindKvStore store = new WriteBehindKvStore(behind, nanos::get);

    /** Writes after every seventh commit, so that the contract covers pending and written ones. */
    @Override
    protected DurableKvStore open(Path directory) {
        AtomicLong clock = new AtomicLong();
        WriteBehindKvStore tested = new WriteBehindKvStore(new DurableMemoryStore(), clock::get);
        return new ForwardingKvStore(tested) {
            @Override
            public void commit(long index, List<Mutation> mutations) {
                clock.addAndGet(WriteBehindKvStore.GATHER_NANOS / 6);
                tested.writeIfDue();
                super.commit(index, mutations);
            }
        };
    }

    private void commit(long index, Mutation... mutations) {
        store.commit(index, List.of(mutations));
        store.writeIfDue();
    }

    @Test
    void theFirstCommitAfterAPauseIsWrittenAndTheNextOnesAreCollected() {
        commit(1, value(1));
        commit(2, value(2));
        commit(3, value(3));
        assertEquals(3, store.appliedIndex());
        assertEquals(1, behind.appliedIndex());
        assertThrows(IllegalArgumentException.class, () -> commit(3));

        nanos.addAndGet(WriteBehindKvStore.GATHER_NANOS);
        commit(4, put("other", "x"));
        assertEquals(4, behind.appliedIndex());
        assertEquals(List.of("key=3", "other=x"), listing(behind));
    }

    @Test
    void readersSeePendingCommitsWithoutWritingThem() {
        commit(1, put("a", "1"), put("b", "1"), put("d", "1"));
        commit(2, delete("a"), put("c", "2"), put("d", "2"), put("e", "2"));

        assertEquals(List.of("b=1", "c=2", "d=2", "e=2"), listing(store));
        assertEquals(1, behind.appliedIndex());
    }

    @Test
    void aViewKeepsItsStateWhileLaterCommitsAreCollectedAndWritten() {
        commit(1, value(1));
        commit(2, value(2));
        try (StateView view = store.view(KvStore.NEWEST)) {
            commit(3, value(3), put("later", "x"));
            nanos.addAndGet(WriteBehindKvStore.GATHER_NANOS);
            commit(4, delete("key"));

            assertEquals(2, view.index());
            List<String> values = new ArrayList<>();
            view.scan(new byte[0], new byte[0], (key, value) -> values.add(new String(value, ISO_8859_1)));
            assertEquals(List.of("2"), values);
        }
    }

    @Test
    void pendingCommitsAreBounded() {
        int valueBytes = 4096;
        for (int index = 1; index <= 1000; index++) {
            commit(index, new Mutation.Put(KEY, new byte[valueBytes]));
            assertTrue((index - behind.appliedIndex()) * valueBytes < WriteBehindKvStore.PENDING_BYTES_MAX);
        }
    }

    @Test
    void aLargeCommitIsWrittenAtOnceAfterThePendingOnes() {
        commit(1, value(1));
        commit(2, value(2), put("pending", "x"));
        assertArrayEquals(value(2).value(), store.live().get(KEY).orElseThrow());

        store.commit(3, Collections.nCopies(WriteBehindKvStore.MUTATIONS_MAX + 1, value(3)));
        assertEquals(List.of("key=3", "pending=x"), listing(behind));
        assertArrayEquals(value(3).value(), store.live().get(KEY).orElseThrow());
    }

    @Test
    void concurrentReadersSeeExactlyTheStateOfTheirIndex() throws Exception {
        commit(1, value(1));
        CountDownLatch reads = new CountDownLatch(1);
        CompletableFuture<Void> reading = Concurrently.run(() -> {
            reads.countDown();
            for (long seen = 0; seen < COMMITS; ) {
                long told = store.appliedIndex();
                try (StateView view = store.view(KvStore.NEWEST)) {
                    seen = view.index();
                    assertTrue(seen >= told, "told of " + told + ", shown " + seen);
                    assertArrayEquals(value(seen).value(), view.get(KEY).orElseThrow());
                }
            }
        });
        reads.await();
        for (int index = 2; index <= COMMITS; index++) {
            nanos.addAndGet(WriteBehindKvStore.GATHER_NANOS / 10);
            commit(index, value(index));
        }
        reading.get();
    }

    private static Mutation.Put value(long number) {
        return new Mutation.Put(KEY, Long.toString(number).getBytes(ISO_8859_1));
    }
}
