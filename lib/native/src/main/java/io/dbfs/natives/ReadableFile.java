package io.dbfs.natives;

import com.kenai.jffi.MemoryIO;
import java.io.EOFException;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;

/** A file open for reading, opened by this process or received from another. Thread-safe. */
public final class ReadableFile implements AutoCloseable {
    private static final int O_RDONLY = 0;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_DIRECT = "aarch64".equals(System.getProperty("os.arch")) ? 0x10000 : 0x4000;

    private final Descriptor descriptor;

    ReadableFile(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Opens a file.
     *
     * @param direct whether reads bypass the page cache; their addresses, offsets and sizes must then be aligned
     * @throws NativeException if it cannot be opened in this mode
     */
    public static ReadableFile open(String path, boolean direct) throws NativeException {
        int flags = O_RDONLY | O_CLOEXEC | (direct ? O_DIRECT : 0);
        return new ReadableFile(Descriptor.of("open of " + path, SystemCalls.C.open(path, flags)));
    }

    /**
     * Fills a direct buffer with the bytes from {@code offset} on, and advances its position.
     *
     * @throws EOFException if the file ends before
     * @throws NativeException if it cannot be read, or is closed
     */
    public void readFully(ByteBuffer target, long offset) throws IOException {
        if (!target.isDirect()) {
            throw new IllegalArgumentException("target: " + target + " (expected: a direct buffer)");
        }
        long address = MemoryIO.getInstance().getDirectBufferAddress(target);
        long at = offset;
        try {
            while (target.hasRemaining()) {
                long to = address + target.position();
                int count = target.remaining();
                long from = at;
                int read = (int) descriptor.call("pread", number -> SystemCalls.C.pread(number, to, count, from));
                if (read == 0) {
                    throw new EOFException("ends at " + at);
                }
                target.position(target.position() + read);
                at += read;
            }
        } finally {
            Reference.reachabilityFence(target);
        }
    }

    /** Returns another reference to the open file of a descriptor, which stays open. */
    public static ReadableFile copyOf(int descriptor) throws NativeException {
        return new ReadableFile(Descriptor.of("dup", SystemCalls.C.dup(descriptor)));
    }

    /** Returns a new descriptor of this open file, which the caller must close. */
    public int copyDescriptor() throws NativeException {
        return (int) descriptor.call("dup", SystemCalls.C::dup);
    }

    /** For {@link UnixSocket}, which sends it. */
    Descriptor descriptor() {
        return descriptor;
    }

    /** Reads in progress can finish. */
    @Override
    public void close() {
        descriptor.close();
    }
}
