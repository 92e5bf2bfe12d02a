package io.dbfs.client.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.ChangeReader;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.testing.Seeds;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A name is never reported as missing after its creation was acknowledged, whichever mount created it. */
final class DirectoryCompletenessCacheTest {
    private static final InodeId DIRECTORY = new InodeId(7);
    private static final int STEPS = 20_000;

    private final InvalidationTable coverage = new InvalidationTable(() -> 0L);
    private final ChangeReader stream =
            new ChangeReader(1, coverage, news -> CompletableFuture.completedFuture(null), () -> 0L);
    private final Server server = new Server();
    private final DirectoryCompletenessCache complete = new DirectoryCompletenessCache(
            server.client(),
            new CacheValidity(() -> 0L, Duration.ofHours(1), Duration.ofHours(1), coverage, cluster -> coverage));
    private long sent;

    /** A directory by cookies, as listed by the supernode. */
    private static final class Server {
        final TreeMap<Long, String> entries = new TreeMap<>();
        long cookie = 16;
        int listings;
        boolean fails;
        /** Runs after a page was read and before its reply arrives. */
        Runnable meanwhile = () -> {};

        NamesClient client() {
            return (NamesClient) Proxy.newProxyInstance(
                    NamesClient.class.getClassLoader(),
                    new Class<?>[] {NamesClient.class},
                    (proxy, method, arguments) -> {
                        assertEquals("readNames", method.getName());
                        assertEquals(DIRECTORY, arguments[0]);
                        assertEquals(1L, arguments[3], "the session that watches");
                        return list((Long) arguments[1]);
                    });
        }

        void make(String name) {
            if (!entries.containsValue(name)) {
                entries.put(cookie++, name);
            }
        }

        void remove(String name) {
            entries.values().remove(name);
        }

        private DirectoryPage list(long afterCookie) {
            listings++;
            List<DirectoryEntry> page = new ArrayList<>();
            boolean end = true;
            for (var entry : entries.tailMap(afterCookie, false).entrySet()) {
                // Small pages, so that there are many.
                if (page.size() == 5) {
                    end = false;
                    break;
                }
                page.add(new DirectoryEntry(
                        Name.of(entry.getValue()), new InodeId(entry.getKey()), InodeType.REGULAR, entry.getKey()));
            }
            meanwhile.run();
            if (fails) {
                throw new FsException(Errno.ETIMEDOUT);
            }
            return new DirectoryPage(InodeId.ROOT, page, List.of(), end, 0);
        }
    }

    private void invalidate(boolean everything, InodeId... inodes) {
        stream.apply(
                new Invalidations(stream.ping(), ++sent, everything, List.of(inodes), List.of(), List.of(), Set.of()),
                () -> {});
    }

    private boolean lacks(String name) {
        return complete.lacks(new EntryName(DIRECTORY, Name.of(name)));
    }

    /** Looks up missing names until the directory is cached, at most {@code most} times. */
    private int missUntilKnown(int most) {
        for (int misses = 0; misses < most; misses++) {
            if (lacks("missing")) {
                return misses;
            }
            complete.missed(DIRECTORY);
        }
        return most;
    }

    @Test
    void aDirectoryIsListedOnceItIsWorthIt() {
        invalidate(true);
        server.make("a");
        assertEquals(16, missUntilKnown(100));
        assertEquals(1, server.listings);
        assertFalse(lacks("a"));
        assertTrue(lacks("b"));
    }

    @Test
    void aNewDirectoryIsListedAtOnce() {
        invalidate(true);
        complete.isNew(DIRECTORY);
        assertTrue(lacks("a"));
        complete.added(new EntryName(DIRECTORY, Name.of("a")));
        assertFalse(lacks("a"));
        assertEquals(1, server.listings);
    }

    @Test
    void whereOthersMakeNamesListingIsWorthLess() {
        invalidate(true);
        List<Integer> prices = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            prices.add(missUntilKnown(1_000));
            invalidate(false, DIRECTORY);
            assertFalse(lacks("missing"));
        }
        assertEquals(List.of(16, 32, 64, 128), prices);
    }

    @Test
    void withoutAStreamNothingIsKnown() {
        assertEquals(100, missUntilKnown(100));
        assertEquals(0, server.listings);
        invalidate(true);
        assertTrue(missUntilKnown(100) < 100);
        stream.end();
        assertFalse(lacks("missing"));
    }

    @Test
    void anOperationThatMayStillBeDoneEndsIt() {
        invalidate(true);
        missUntilKnown(100);
        complete.disable(DIRECTORY);
        assertEquals(1_000, missUntilKnown(1_000));
        assertEquals(1, server.listings);
    }

    @Test
    void aDirectoryOfTooManyNamesIsNotKept() {
        invalidate(true);
        complete.isNew(DIRECTORY);
        assertTrue(lacks("missing"));
        for (int i = 0; i <= DirectoryCompletenessCache.NAMES_OF_DIRECTORY_MAX; i++) {
            complete.added(new EntryName(DIRECTORY, Name.of("name-" + i)));
        }
        assertFalse(lacks("missing"));
        assertEquals(100, missUntilKnown(100));
    }

    @Test
    void aListingThatFailsIsBegunAgain() {
        invalidate(true);
        complete.isNew(DIRECTORY);
        server.fails = true;
        assertThrows(FsException.class, () -> lacks("a"));
        server.fails = false;
        assertTrue(missUntilKnown(100) < 100);
    }

    @Test
    void whatIsThereIsNeverLacked() {
        long seed = Seeds.ofRun();
        Random random = new Random(seed);
        Set<String> made = new HashSet<>();
        List<String> begun = new ArrayList<>();
        invalidate(true);
        server.meanwhile = () -> {
            for (int i = random.nextInt(4); i > 0; i--) {
                change(random, made, begun);
            }
        };
        int known = 0;
        for (int i = 0; i < STEPS; i++) {
            if (random.nextInt(50) == 0) {
                change(random, made, begun);
            }
            if (lacks("missing")) {
                known++;
            } else {
                complete.missed(DIRECTORY);
            }
            for (String name : List.copyOf(made)) {
                // The name may be deleted during the lookup.
                assertFalse(lacks(name) && made.contains(name), () -> "seed " + seed + ": " + name);
            }
        }
        assertTrue(known > STEPS / 10, "seed " + seed + ": known only " + known + " times");
    }

    /** This mount starts or completes a creation, another mount creates a name, or a name is deleted. */
    private void change(Random random, Set<String> made, List<String> begun) {
        String name = "name-" + random.nextInt(60);
        switch (random.nextInt(40)) {
            case 0 -> {
                server.make(name);
                invalidate(false, DIRECTORY);
                made.add(name);
            }
            case 1 -> invalidate(true);
            case 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13 -> {
                server.remove(name);
                made.remove(name);
                begun.remove(name);
            }
            case 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25 -> {
                complete.added(new EntryName(DIRECTORY, Name.of(name)));
                begun.add(name);
            }
            default -> {
                if (!begun.isEmpty()) {
                    String done = begun.remove(random.nextInt(begun.size()));
                    server.make(done);
                    complete.added(new EntryName(DIRECTORY, Name.of(done)));
                    made.add(done);
                }
            }
        }
    }
}
