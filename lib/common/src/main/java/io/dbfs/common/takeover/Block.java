package io.dbfs.common.takeover;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A place for one record in shared memory: a header, and room for a payload. A block keeps its capacity forever, so the
 * blocks can be found by walking from the first one. Its record exists if and only if the kind is set, which is the
 * last store of its creation and the first of its deletion. A process that is killed therefore never leaves a partial
 * record.
 */
final class Block {
    static final int HEADER_BYTES = 64;
    static final int FREE = 0;

    /** Up to this size, a temporary array is cheaper than an encoder for direct memory. */
    private static final int COPIED_BYTES_MAX = 1 << 10;

    private static final int CAPACITY = 0;
    private static final int KIND = 4;
    private static final int LENGTH = 8;
    private static final int ORDER = 16;
    private static final int INTENT = 24;
    private static final int OWNER = 32;
    private static final int KEY = 40;

    private static final VarHandle INTS = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final long offset;
    private final ByteBuffer bytes;

    private Block(SharedMemory memory, long offset, int capacity) {
        this.offset = offset;
        this.bytes = memory.slice(offset, HEADER_BYTES + capacity);
    }

    /** Creates a free block in memory that was never used for a record. */
    static Block create(SharedMemory memory, long offset, int capacity) {
        Block block = new Block(memory, offset, capacity);
        block.bytes.putInt(CAPACITY, capacity);
        return block;
    }

    /** Returns the existing block at an offset. */
    static Block at(SharedMemory memory, long offset) {
        return new Block(memory, offset, memory.slice(offset, HEADER_BYTES).getInt(CAPACITY));
    }

    /** Stores a number so that it appears after all earlier stores of this thread, and before all later ones. */
    static void storeInOrder(ByteBuffer bytes, int at, long value) {
        LONGS.setRelease(bytes, at, value);
        VarHandle.storeStoreFence();
    }

    long payloadOffset() {
        return offset + HEADER_BYTES;
    }

    long end() {
        return offset + bytes.capacity();
    }

    int capacity() {
        return bytes.capacity() - HEADER_BYTES;
    }

    /** Fills in the header of a free block. */
    void describe(int length, long order, long intent, long owner, long key) {
        bytes.putInt(LENGTH, length)
                .putLong(ORDER, order)
                .putLong(INTENT, intent)
                .putLong(OWNER, owner)
                .putLong(KEY, key);
    }

    /** Creates the record, or deletes it with {@link #FREE}. Ordered as {@link #storeInOrder}. */
    void setKind(int code) {
        INTS.setRelease(bytes, KIND, code);
        VarHandle.storeStoreFence();
    }

    void setKey(long key) {
        storeInOrder(bytes, KEY, key);
    }

    int kind() {
        return bytes.getInt(KIND);
    }

    long order() {
        return bytes.getLong(ORDER);
    }

    long intent() {
        return bytes.getLong(INTENT);
    }

    long owner() {
        return bytes.getLong(OWNER);
    }

    long key() {
        return bytes.getLong(KEY);
    }

    ByteBuffer payload() {
        return bytes.slice(HEADER_BYTES, bytes.getInt(LENGTH));
    }

    void put(byte[] payload) {
        bytes.put(HEADER_BYTES, payload);
    }

    /** Writes a message whose length was passed to {@link #describe}. */
    void put(MessageLite message) {
        if (message.getSerializedSize() <= COPIED_BYTES_MAX) {
            put(message.toByteArray());
            return;
        }
        try {
            message.writeTo(CodedOutputStream.newInstance(payload()));
        } catch (IOException e) {
            throw new IllegalStateException("a message is longer than its record", e);
        }
    }
}
