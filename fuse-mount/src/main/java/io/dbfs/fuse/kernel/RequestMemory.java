package io.dbfs.fuse.kernel;

import com.kenai.jffi.MemoryIO;
import io.dbfs.fuse.libfuse.LibC;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * The buffer of one thread for one request at a time. The payload of the reply starts at a page boundary directly after its header, so
 * that one write(2) sends both without a copy. Unless the request is in a {@link RequestSlot}, it starts at 0 and is overwritten by
 * its reply. Handlers must therefore read all they need from the request before they write the reply.
 */
final class RequestMemory implements AutoCloseable {
    /** The largest write or read in one request. */
    static final int MAX_DATA_BYTES = 1 << 20;

    static final int PAGE_BYTES = 4096;

    /** {@code struct fuse_out_header}. */
    static final int REPLY_HEADER_BYTES = 16;

    private static final int REPLY_START = PAGE_BYTES - REPLY_HEADER_BYTES;
    static final int SIZE_BYTES = MAX_DATA_BYTES + 2 * PAGE_BYTES;

    /** Page-aligned. Pages that are never touched use no memory. */
    private final long address = LibC.map(SIZE_BYTES);

    private final ByteBuffer memory =
            MemoryIO.getInstance().newDirectByteBuffer(address, SIZE_BYTES).order(ByteOrder.nativeOrder());

    private final @Nullable RequestSlot slot;

    /** Creates private memory, whose requests are lost when this process exits. */
    RequestMemory() {
        this.slot = null;
    }

    /** Creates memory that receives its requests in a slot, and closes the slot. */
    RequestMemory(RequestSlot slot) {
        this.slot = slot;
    }

    /** Must precede each read of a request from the kernel. */
    void prepare() {
        if (slot != null) {
            slot.prepare();
        }
    }

    /** Called when the request has been served. */
    void vacate() {
        if (slot != null) {
            slot.vacate();
        }
    }

    long requestAddress() {
        return slot == null ? address : slot.address();
    }

    int requestCapacity() {
        return SIZE_BYTES;
    }

    long replyAddress() {
        return address + REPLY_START;
    }

    /** The request's bytes. */
    ByteBuffer request() {
        return slot == null ? memory.duplicate().order(ByteOrder.nativeOrder()) : slot.bytes();
    }

    /** Header and payload of the reply. */
    ByteBuffer reply() {
        return memory.slice(REPLY_START, SIZE_BYTES - REPLY_START).order(ByteOrder.nativeOrder());
    }

    /** Releases the memory until the next request. */
    void clear() {
        LibC.clear(address, SIZE_BYTES);
        if (slot != null) {
            slot.clear();
        }
    }

    /** Frees the memory; its buffers must not be used any more. */
    @Override
    public void close() {
        LibC.unmap(address, SIZE_BYTES);
        if (slot != null) {
            slot.close();
        }
    }
}
