package io.dbfs.common.takeover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The records that a mount's daemon keeps for its successor. Only one daemon uses a store at a time. The records that it finds when it
 * opens the store are <em>inherited</em>: each component {@linkplain #claim claims} its own, and {@link #settle} deletes the rest.
 * Thread-safe.
 */
public final class KeptStore {
    /** The store of a mount without a keeper. It keeps nothing. */
    public static final KeptStore NONE = new KeptStore();

    /**
     * The newest format. A store gets a format with its first record that needs it, and until then a daemon of an earlier
     * release can take over.
     */
    static final long FORMAT = 2;

    private static final int FORMAT_AT = 0;
    private static final int GENERATION_AT = 8;
    private static final int TOP_AT = 16;
    private static final int HEADER_BYTES = Block.HEADER_BYTES;

    /** No daemon opens 2^40 handles, and no mount has 2^23 daemons. */
    private static final int NUMBERS_PER_GENERATION_BITS = 40;

    private final @Nullable Blocks blocks;
    private final ByteBuffer header;
    private final long generation;
    private final AtomicLong lastOrder = new AtomicLong();

    /** The inherited records that are not claimed, oldest first. */
    @GuardedBy("this")
    private final List<KeptRecord> inherited = new ArrayList<>();

    @GuardedBy("this")
    private final Map<Long, List<KeptRecord>> effectsByIntent = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, Intent> resumed = new HashMap<>();

    private KeptStore() {
        blocks = null;
        header = ByteBuffer.allocate(0);
        generation = 0;
    }

    private KeptStore(SharedMemory memory, ByteBuffer header) {
        this.header = header;
        generation = header.getLong(GENERATION_AT);
        Block.storeInOrder(header, GENERATION_AT, generation + 1);
        // Records refer to each other by their order, even after one of them is deleted.
        lastOrder.set(firstNumber());
        List<Block> found = new ArrayList<>();
        blocks = new Blocks(memory, HEADER_BYTES, memory.slice(TOP_AT, Long.BYTES), found::add);
        found.sort(Comparator.comparingLong(Block::order));
        for (Block block : found) {
            KeptRecord record = new KeptRecord(blocks, block);
            inherited.add(record);
            if (block.intent() != 0) {
                effectsByIntent
                        .computeIfAbsent(block.intent(), first -> new ArrayList<>())
                        .add(record);
            }
        }
    }

    /** Opens the store in new memory, or in that of a daemon that can no longer write to it. */
    public static KeptStore open(SharedMemory memory) {
        requireReadable(memory);
        ByteBuffer header = memory.slice(0, HEADER_BYTES);
        if (header.getLong(FORMAT_AT) == 0) {
            header.putLong(TOP_AT, HEADER_BYTES);
            Block.storeInOrder(header, FORMAT_AT, 1);
        }
        return new KeptStore(memory, header);
    }

    /**
     * Checks the format of a store, which another daemon may still be using.
     *
     * @throws IllegalStateException if it was written by a newer release
     */
    public static void requireReadable(SharedMemory memory) {
        long format = memory.slice(0, HEADER_BYTES).getLong(FORMAT_AT);
        if (format > FORMAT) {
            throw new IllegalStateException("the mount was served by a newer release, whose state has format " + format
                    + " (expected: at most " + FORMAT + "); unmount it to go back to this release");
        }
    }

    /** Whether records are kept at all. Callers check this to save the cost of building a message. */
    public boolean isKept() {
        return blocks != null;
    }

    /** A number from which this daemon can count up without reaching a number that an earlier daemon has used. */
    public long firstNumber() {
        return generation << NUMBERS_PER_GENERATION_BITS;
    }

    /** Adds a record without a payload. */
    public KeptRecord add(RecordKind kind, long owner, long key) {
        return add(kind, 0, owner, key, Empty.getDefaultInstance());
    }

    public KeptRecord add(RecordKind kind, long owner, long key, MessageLite payload) {
        return add(kind, 0, owner, key, payload);
    }

    /**
     * Adds a record as an effect of an intent, which holds it in addition to the caller. With {@link Intent#NONE} the
     * caller is its only holder.
     */
    public KeptRecord addEffect(Intent intent, RecordKind kind, long owner, long key, MessageLite payload) {
        if (!isKept()) {
            return KeptRecord.NONE;
        }
        KeptRecord record = add(kind, intent.id(), owner, key, payload);
        intent.atEnd(record.retain()::release);
        return record;
    }

    private KeptRecord add(RecordKind kind, long intent, long owner, long key, MessageLite payload) {
        if (blocks == null) {
            return KeptRecord.NONE;
        }
        if (kind.format() > header.getLong(FORMAT_AT)) {
            raiseFormat(kind.format());
        }
        int length = payload.getSerializedSize();
        Block block = blocks.take(length);
        block.describe(length, lastOrder.incrementAndGet(), intent, owner, key);
        block.put(payload);
        block.setKind(kind.code());
        return new KeptRecord(blocks, block);
    }

    private synchronized void raiseFormat(long format) {
        Block.storeInOrder(header, FORMAT_AT, Math.max(format, header.getLong(FORMAT_AT)));
    }

    /** Adds a record whose payload the caller writes in place. It starts with eight zero bytes, and the rest is undefined. */
    public KeptRecord addRaw(RecordKind kind, long owner, long key, int bytes) {
        Block block = Objects.requireNonNull(blocks).take(bytes);
        block.describe(bytes, lastOrder.incrementAndGet(), 0, owner, key);
        block.put(new byte[Long.BYTES]);
        block.setKind(kind.code());
        return new KeptRecord(blocks, block);
    }

    /** Returns the inherited records of a kind, oldest first, without claiming them. */
    public synchronized List<KeptRecord> inherited(RecordKind kind) {
        return inherited.stream().filter(record -> record.is(kind)).toList();
    }

    /** Returns the newest inherited record of a kind without claiming it. */
    public Optional<KeptRecord> newest(RecordKind kind) {
        return inherited(kind).stream().reduce((older, newer) -> newer);
    }

    /** Returns the inherited records of a kind, oldest first. The caller becomes their holder. */
    public synchronized List<KeptRecord> claim(RecordKind kind) {
        List<KeptRecord> records = inherited(kind);
        inherited.removeIf(record -> record.is(kind));
        return records;
    }

    /** As {@link #claim}, but deletes every record that a newer one with the same identity has replaced. */
    public <K> Map<K, KeptRecord> claimNewest(RecordKind kind, Function<KeptRecord, K> identity) {
        Map<K, KeptRecord> newest = new LinkedHashMap<>();
        for (KeptRecord record : claim(kind)) {
            KeptRecord replaced = newest.put(identity.apply(record), record);
            if (replaced != null) {
                replaced.release();
            }
        }
        return newest;
    }

    /** Begins new work. The id is not 0, and is never used for other work on this mount. */
    public Intent begin(long id) {
        return isKept() ? new KeptIntent(id, List.of()) : Intent.NONE;
    }

    /** Continues work that an earlier daemon has not finished. This must precede the release of any of its effects. */
    public synchronized Intent resume(long id) {
        return resumed.computeIfAbsent(id, first -> new KeptIntent(id, effectsByIntent.getOrDefault(id, List.of())));
    }

    /** Returns the unfinished work of which an inherited record is an effect. */
    public synchronized Optional<Intent> resumedCauseOf(KeptRecord effect) {
        return Optional.ofNullable(resumed.get(effect.intent()));
    }

    /** Ends the takeover, and deletes the inherited records that neither a component nor an intent holds. */
    public synchronized void settle() {
        inherited.forEach(KeptRecord::release);
        inherited.clear();
        effectsByIntent.clear();
        resumed.clear();
    }

    /** Returns the memory of large records to the system if it has been unused since the last call. Returns its size in bytes. */
    public long trim() {
        return blocks == null ? 0 : blocks.trim();
    }

    /** The memory for raw records of this size, a power of two, whether it is in use or not. */
    public long allocatedBytes(int recordBytes) {
        return blocks == null ? 0 : blocks.allocatedBytes(recordBytes);
    }
}
