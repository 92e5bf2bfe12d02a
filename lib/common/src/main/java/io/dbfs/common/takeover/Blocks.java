package io.dbfs.common.takeover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Allocates {@link Block}s, whose capacities are powers of two. The lists of free blocks are private to the process. Thread-safe. */
final class Blocks {
    private static final int CAPACITY_MIN = 64;

    /** Smaller blocks share their pages with others. */
    private static final int DISCARDED_CAPACITY_MIN = 64 << 10;

    private final SharedMemory memory;

    /** Holds the end of the last block. */
    private final ByteBuffer top;

    /**
     * Indexed by the logarithm of the capacity. The most recently used block comes first, because it may still be in
     * the CPU's cache.
     */
    @GuardedBy("this")
    private final List<FreeList> free =
            Stream.generate(FreeList::new).limit(Integer.SIZE).toList();

    private static final class FreeList {
        final Deque<Block> blocks = new ArrayDeque<>();

        /** The number of blocks at the end that have not been used since the last trim. */
        int idle;

        /** The number of blocks at the end whose pages have been discarded. */
        int discarded;

        /** The number of blocks of this capacity, free or not. */
        int all;
    }

    /**
     * Finds the blocks from {@code start} up to the offset in {@code top}.
     *
     * @param records receives those that hold a record
     */
    Blocks(SharedMemory memory, long start, ByteBuffer top, Consumer<Block> records) {
        this.memory = memory;
        this.top = top;
        for (long offset = start; offset < top.getLong(0); ) {
            Block block = Block.at(memory, offset);
            FreeList list = free.get(Integer.numberOfTrailingZeros(block.capacity()));
            list.all++;
            if (block.kind() == Block.FREE) {
                list.blocks.push(block);
            } else {
                records.accept(block);
            }
            offset = block.end();
        }
    }

    /** Returns a free block with room for this many bytes. */
    synchronized Block take(int bytes) {
        int size = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(bytes, CAPACITY_MIN) - 1);
        FreeList list = free.get(size);
        Block block = list.blocks.poll();
        if (block == null) {
            block = create(1 << size);
            list.all++;
        }
        list.idle = Math.min(list.idle, list.blocks.size());
        list.discarded = Math.min(list.discarded, list.blocks.size());
        return block;
    }

    private Block create(int capacity) {
        long offset = top.getLong(0);
        if (offset + Block.HEADER_BYTES + capacity > memory.sizeBytes()) {
            throw new IllegalStateException("all " + memory.sizeBytes() + " bytes of shared memory are in use");
        }
        Block block = Block.create(memory, offset, capacity);
        Block.storeInOrder(top, 0, block.end());
        return block;
    }

    synchronized void giveBack(Block block) {
        free.get(Integer.numberOfTrailingZeros(block.capacity())).blocks.push(block);
    }

    void discardPayload(Block block) {
        memory.discard(block.payloadOffset(), block.capacity());
    }

    /** Discards the pages of the large blocks that have been free since the last call. Returns their size in bytes. */
    synchronized long trim() {
        long bytes = 0;
        for (FreeList list : free.subList(Integer.numberOfTrailingZeros(DISCARDED_CAPACITY_MIN), free.size())) {
            Iterator<Block> oldest = list.blocks.descendingIterator();
            for (int i = 0; i < list.idle; i++) {
                Block block = oldest.next();
                if (i >= list.discarded) {
                    discardPayload(block);
                    bytes += block.capacity();
                }
            }
            list.discarded = list.idle;
            list.idle = list.blocks.size();
        }
        return bytes;
    }

    /** The size of all blocks with this capacity, a power of two, that have not been discarded. */
    synchronized long allocatedBytes(int capacity) {
        FreeList list = free.get(Integer.numberOfTrailingZeros(capacity));
        return (long) (list.all - list.discarded) * capacity;
    }
}
