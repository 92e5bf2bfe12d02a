package io.dbfs.natives;

import com.kenai.jffi.MemoryIO;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;

/**
 * A mapped file in memory (memfd_create(2)), whose contents last for as long as any process has it open. The mapping lasts until this
 * process exits, because buffers cannot be revoked. Thread-safe.
 */
public final class MemoryFile {
    private static final int MFD_CLOEXEC = 1;
    private static final int PROT_READ_WRITE = 3;
    private static final int MAP_SHARED = 1;
    private static final int MADV_REMOVE = 9;
    private static final int MADV_DONTDUMP = 16;

    private final ReadableFile file;
    private final long address;
    private final long sizeBytes;

    private MemoryFile(ReadableFile file, long address, long sizeBytes) {
        this.file = file;
        this.address = address;
        this.sizeBytes = sizeBytes;
    }

    /** Creates a sparse file, whose name shows in /proc. */
    public static MemoryFile create(String name, long sizeBytes) throws NativeException {
        return map(
                new ReadableFile(Descriptor.of("memfd_create", SystemCalls.C.memfd_create(name, MFD_CLOEXEC))),
                sizeBytes);
    }

    /** Maps a file that {@link #create} has made in any process, after setting its size. */
    public static MemoryFile map(ReadableFile file, long sizeBytes) throws NativeException {
        file.descriptor().call("ftruncate", number -> SystemCalls.C.ftruncate(number, sizeBytes));
        long address = file.descriptor()
                .call(
                        "mmap",
                        number -> SystemCalls.C
                                .mmap(null, sizeBytes, PROT_READ_WRITE, MAP_SHARED, number, 0)
                                .address());
        // A core dump would allocate every page.
        advise(address, sizeBytes, MADV_DONTDUMP);
        return new MemoryFile(file, address, sizeBytes);
    }

    /** The open file, for sending it to another process. */
    public ReadableFile file() {
        return file;
    }

    /** Returns a view of a range in the native byte order. */
    public ByteBuffer slice(long offset, int bytes) {
        Objects.checkFromIndexSize(offset, bytes, sizeBytes);
        return MemoryIO.getInstance()
                .newDirectByteBuffer(address + offset, bytes)
                .order(ByteOrder.nativeOrder());
    }

    /** Frees the whole pages within a range, which then read as zeros. */
    public void discard(long offset, long bytes) throws NativeException {
        Objects.checkFromIndexSize(offset, bytes, sizeBytes);
        long from = (offset + MemoryPages.BYTES - 1) / MemoryPages.BYTES * MemoryPages.BYTES;
        long to = (offset + bytes) / MemoryPages.BYTES * MemoryPages.BYTES;
        if (from < to) {
            advise(address + from, to - from, MADV_REMOVE);
        }
    }

    private static void advise(long address, long bytes, int advice) throws NativeException {
        if (SystemCalls.C.madvise(address, bytes, advice) != 0) {
            throw new NativeException("madvise", SystemCalls.errno());
        }
    }
}
