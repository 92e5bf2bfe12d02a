package io.dbfs.fuse.kernel;

import com.kenai.jffi.MemoryIO;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Shared memory that holds one request of the kernel. The kernel copies a request straight into its slot, so there is no moment at which
 * a request has left the kernel's queue and a successor could not find it. Used by one thread at a time.
 */
final class RequestSlot implements AutoCloseable {
    private static final int LENGTH_AT = 0;

    private final KeptRecord record;
    private final ByteBuffer bytes;
    private final long address;
    private boolean resident;

    /** Wraps a {@link RecordKind#REQUEST}, and becomes its holder. */
    RequestSlot(KeptRecord record) {
        this.record = record;
        this.bytes = record.payload().order(ByteOrder.nativeOrder());
        this.address = MemoryIO.getInstance().getDirectBufferAddress(bytes);
    }

    /** Creates an empty slot for requests of any size. */
    static RequestSlot create(KeptStore store) {
        return new RequestSlot(store.addRaw(RecordKind.REQUEST, 0, 0, RequestMemory.SIZE_BYTES));
    }

    /** Creates a slot with a copy of a request that is answered later, because its thread needs its own slot again. */
    static RequestSlot copyOf(KeptStore store, ByteBuffer request, int length) {
        RequestSlot slot = new RequestSlot(store.addRaw(RecordKind.REQUEST, 0, 0, length));
        slot.bytes.put(Integer.BYTES, request, Integer.BYTES, length - Integer.BYTES);
        VarHandle.storeStoreFence();
        slot.bytes.putInt(LENGTH_AT, length);
        return slot;
    }

    long address() {
        return address;
    }

    ByteBuffer bytes() {
        return bytes.duplicate().order(ByteOrder.nativeOrder());
    }

    /** The length of the request, or 0 if the slot is empty. */
    int length() {
        return bytes.getInt(LENGTH_AT);
    }

    /** The kernel's number of the request. */
    long unique() {
        return bytes.getLong(Request.UNIQUE_AT);
    }

    /** Records that a successor begins to serve the request, and returns how many have begun before. */
    long countAttempt() {
        long before = record.key();
        record.setKey(before + 1);
        return before;
    }

    /** Touches every page. The kernel does not handle a page fault for a process that is being killed, but fails the request with EIO. */
    void prepare() {
        if (!resident) {
            for (int at = 0; at < bytes.capacity(); at += RequestMemory.PAGE_BYTES) {
                bytes.put(at, (byte) 0);
            }
            bytes.put(bytes.capacity() - 1, (byte) 0);
            resident = true;
        }
    }

    void vacate() {
        bytes.putInt(LENGTH_AT, 0);
    }

    /** Releases the pages of an empty slot until the next {@link #prepare}. */
    void clear() {
        record.discardPayload();
        resident = false;
    }

    @Override
    public void close() {
        record.release();
    }
}
