package io.dbfs.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tables and sets over transactions, compared with sorted maps. */
final class TableTest {
    private static final int STEPS = 20_000;
    /** Few numbers, so that keys meet; their bytes are at the borders of prefixes and signs. */
    private static final long[] NUMBERS = {0, 1, 0xff, 0x100, 0x7fffffffffffffffL, 0x8000000000000000L, -2, -1};

    private static final List<String> NAMES = List.of("", "\0", "a", "ab", "b");

    private static final KeyCodec<Long> NUMBER = KeyCodec.ofLong(number -> number, number -> number);
    private static final KeyCodec<Key> KEY = KeyCodec.of(
            KeyCodec.of(
                    KeyCodec.<Integer>ofByte(part -> part, part -> part),
                    Front::small,
                    KeyCodec.<Integer>ofInt(part -> part, part -> part),
                    Front::middle,
                    Front::new),
            Key::front,
            KeyCodec.of(NUMBER, Back::large, KeyCodec.NAME, Back::name, Back::new),
            Key::back,
            Key::new);
    private static final int PARTS = 4;

    private static final Table<Key, Long> TABLE = new Table<>(2, KEY, Codec.LONG);
    /** Its records are next to those of the table. */
    private static final KeySet<Key> SET = new KeySet<>(3, KEY);

    private static final Table<Long, ByteString> NEIGHBOUR = new Table<>(1, NUMBER, Codec.BYTES);

    private final long seed = Seeds.ofRun();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final MemoryKvStore store = new MemoryKvStore();

    private record Front(int small, int middle) {}

    private record Back(long large, ByteString name) {}

    private record Key(Front front, Back back) {
        /** In the order in which keys sort. */
        static final Comparator<Key> ORDER = Comparator.<Key>comparingInt(key -> key.front.small)
                .thenComparing(key -> key.front.middle, Integer::compareUnsigned)
                .thenComparing(key -> key.back.large, Long::compareUnsigned)
                .thenComparing(key -> key.back.name, ByteString.unsignedLexicographicalComparator());

        boolean hasPartsOf(Key other, int parts) {
            return (parts < 1 || front.small == other.front.small)
                    && (parts < 2 || front.middle == other.front.middle)
                    && (parts < 3 || back.large == other.back.large);
        }
    }

    /** What the records of a state should be. */
    private record Model(TreeMap<Key, Long> table, TreeMap<Key, Long> set) {
        Model() {
            this(new TreeMap<>(Key.ORDER), new TreeMap<>(Key.ORDER));
        }

        Model copy() {
            return new Model(new TreeMap<>(table), new TreeMap<>(set));
        }
    }

    @Test
    void transactionsReadAsSortedMaps() {
        System.out.println("seed " + seed);
        Model committed = new Model();
        for (int step = 0; step < STEPS; ) {
            Transaction outer = transaction(store.live());
            Model model = committed.copy();
            for (int commands = random.nextInt(1, 4); commands > 0; commands--) {
                Transaction inner = transaction(outer);
                Model own = model.copy();
                for (int changes = random.nextInt(12); changes >= 0; changes--, step++) {
                    change(inner, own);
                    assertReads(own, inner);
                }
                if (random.nextInt(4) == 0) {
                    inner.discard();
                    assertReads(model, inner);
                } else {
                    inner.mergeInto(outer);
                    model = own;
                }
                assertReads(model, outer);
            }
            store.commit(store.appliedIndex() + 1, outer.mutations());
            committed = model;
            assertReads(committed, store.live());
        }
    }

    private static Transaction transaction(StateReader base) {
        return new Transaction(base, new ApplyContext(1, 0, 0, FeatureLevel.NEWEST));
    }

    private void change(Transaction state, Model model) {
        Key key = key();
        int parts = random.nextInt(PARTS);
        long value = random.nextLong();
        switch (random.nextInt(12)) {
            case 0 -> {
                TABLE.deleteAll(state, key, parts);
                model.table.keySet().removeIf(other -> other.hasPartsOf(key, parts));
            }
            case 1 -> {
                SET.removeAll(state, key, parts);
                model.set.keySet().removeIf(other -> other.hasPartsOf(key, parts));
            }
            case 2, 3 -> {
                TABLE.delete(state, key);
                model.table.remove(key);
            }
            case 4, 5 -> {
                SET.remove(state, key);
                model.set.remove(key);
            }
            case 6, 7, 8 -> {
                SET.add(state, key);
                model.set.put(key, 0L);
            }
            default -> {
                TABLE.put(state, key, value);
                model.table.put(key, value);
            }
        }
    }

    private void assertReads(Model model, StateReader state) {
        Key from = key();
        int parts = random.nextInt(PARTS);
        int limit = random.nextInt(1, 6);
        assertEquals(Optional.ofNullable(model.table.get(from)), TABLE.get(state, from), this::where);
        assertEquals(model.table.containsKey(from), TABLE.contains(state, from), this::where);
        assertEquals(model.set.containsKey(from), SET.contains(state, from), this::where);

        List<Map.Entry<Key, Long>> records = new ArrayList<>();
        TABLE.scan(state, from, parts, (key, value) -> {
            records.add(Map.entry(key, value));
            return records.size() < limit;
        });
        assertEquals(
                expected(model.table, from, parts, limit, entry -> Map.entry(entry.getKey(), entry.getValue())),
                records,
                this::where);
        assertEquals(
                expected(model.table, from, parts, 1, Map.Entry::getKey).stream()
                        .findFirst(),
                TABLE.firstKey(state, from, parts),
                this::where);

        List<Key> keys = new ArrayList<>();
        SET.scan(state, from, parts, key -> {
            keys.add(key);
            return keys.size() < limit;
        });
        assertEquals(expected(model.set, from, parts, limit, Map.Entry::getKey), keys, this::where);

        List<Key> all = new ArrayList<>();
        SET.scan(state, all::add);
        assertEquals(List.copyOf(model.set.keySet()), all, this::where);
    }

    private static <T> List<T> expected(
            NavigableMap<Key, Long> model, Key from, int parts, int limit, Function<Map.Entry<Key, Long>, T> part) {
        return model.tailMap(from, true).entrySet().stream()
                .filter(entry -> entry.getKey().hasPartsOf(from, parts))
                .limit(limit)
                .map(part)
                .toList();
    }

    private String where() {
        return "seed " + seed;
    }

    private Key key() {
        return new Key(
                new Front(random.nextInt(2) * 0xff, (int) number()),
                new Back(number(), ByteString.copyFromUtf8(NAMES.get(random.nextInt(NAMES.size())))));
    }

    private long number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    @Test
    void keysAreTheTagAndTheirPartsInBigEndianOrder() {
        Key key = new Key(new Front(0xfe, 0x01020304), new Back(0x05060708090a0b0cL, ByteString.copyFromUtf8("n")));
        assertArrayEquals(new byte[] {3, (byte) 0xfe, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 'n'}, SET.encode(key));
        assertEquals(key, SET.decode(SET.encode(key)));
        assertArrayEquals(new byte[] {3, (byte) 0xfe, 1, 2, 3, 4}, SET.prefix(SET.encode(key), 2));
    }

    @Test
    void twoNumbersAreEncodedAsTheirParts() {
        record Pair(long first, long second) {}
        KeySet<Pair> one = new KeySet<>(5, KeyCodec.ofLongs(Pair::first, Pair::second, Pair::new));
        KeySet<Pair> other = new KeySet<>(5, KeyCodec.of(NUMBER, Pair::first, NUMBER, Pair::second, Pair::new));
        Pair pair = new Pair(-2, 0x100);

        assertArrayEquals(other.encode(pair), one.encode(pair));
        assertArrayEquals(other.prefix(other.encode(pair), 1), one.prefix(one.encode(pair), 1));
        assertEquals(pair, one.decode(one.encode(pair)));
    }

    @Test
    void aNameIsNoPartOfAPrefix() {
        assertThrows(IllegalArgumentException.class, () -> SET.removeAll(transaction(store.live()), key(), PARTS));
    }

    @Test
    void tablesDoNotReadTheirNeighbours() {
        Transaction state = transaction(store.live());
        Singleton<Long> single = new Singleton<>(4, Codec.LONG);
        NEIGHBOUR.put(state, -1L, ByteString.copyFromUtf8("before"));
        assertEquals(Optional.empty(), single.get(state));
        single.put(state, 5L);

        assertReads(new Model(), state);
        assertEquals(Optional.of(5L), single.get(state));
        assertEquals(Optional.of(ByteString.copyFromUtf8("before")), NEIGHBOUR.get(state, -1L));
    }

    @Test
    void aTagIsAByteAboveZero() {
        assertThrows(IllegalArgumentException.class, () -> new KeySet<>(0, NUMBER));
        assertThrows(IllegalArgumentException.class, () -> new Table<>(128, NUMBER, Codec.LONG));
        assertThrows(IllegalArgumentException.class, () -> new Singleton<>(256, Codec.LONG));
    }
}
