package io.dbfs.fuse.kernel;

import com.kenai.jffi.MemoryIO;
import io.dbfs.common.Errno;
import io.dbfs.fuse.libfuse.LibC;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code /dev/fuse} descriptor of one mount. Thread-safe. */
final class Device implements Outlet {
    private static final Logger LOG = LoggerFactory.getLogger(Device.class);

    /** Returned by {@link #receive} after the unmount. */
    static final int UNMOUNTED = -1;

    /** This bit is set in the number of the INTERRUPT for a request. */
    private static final long FUSE_INT_REQ_BIT = 1;

    private static final int REPLY_HEADER_BYTES = 16;

    private final int descriptor;

    Device(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Waits for a request.
     *
     * @return its length, or {@link #UNMOUNTED}
     */
    int receive(long address, int capacity) {
        while (true) {
            long length = LibC.read(descriptor, address, capacity);
            if (length > 0) {
                return (int) length;
            }
            if (length == 0 || length == -Errno.ENODEV.code()) {
                return UNMOUNTED;
            }
            if (!isTransient((int) -length)) {
                LOG.error("receive: reading requests failed with errno {}", -length);
                return UNMOUNTED;
            }
        }
    }

    /** ENOENT: the request was interrupted before it was read. */
    private static boolean isTransient(int errno) {
        return errno == Errno.EINTR.code() || errno == Errno.EAGAIN.code() || errno == Errno.ENOENT.code();
    }

    /**
     * Whether the kernel still waits for the reply to a request that was read from this connection. It accepts an empty reply to the
     * request's INTERRUPT, without any effect, for exactly as long.
     */
    boolean awaitsReply(long unique) {
        return (unique & FUSE_INT_REQ_BIT) == 0 && answerInterrupt(unique, 0);
    }

    /** Makes the kernel send the INTERRUPT for a request again. It refuses that if the program has not received a signal. */
    void repeatInterrupt(long unique) {
        var _ = answerInterrupt(unique, -Errno.EAGAIN.code());
    }

    private boolean answerInterrupt(long unique, int error) {
        ByteBuffer header = ByteBuffer.allocateDirect(REPLY_HEADER_BYTES).order(ByteOrder.nativeOrder());
        header.putInt(REPLY_HEADER_BYTES).putInt(error).putLong(unique | FUSE_INT_REQ_BIT);
        try {
            return LibC.write(descriptor, MemoryIO.getInstance().getDirectBufferAddress(header), REPLY_HEADER_BYTES)
                    == REPLY_HEADER_BYTES;
        } finally {
            Reference.reachabilityFence(header);
        }
    }

    @Override
    public boolean send(long address, int length) {
        return isAccepted(write(address, length), length);
    }

    int descriptor() {
        return descriptor;
    }

    /** Returns the number of bytes, or the negated errno. */
    long write(long address, int length) {
        long sent;
        do {
            sent = LibC.write(descriptor, address, length);
        } while (sent == -Errno.EINTR.code());
        return sent;
    }

    static boolean isAccepted(long sent, int length) {
        if (sent < 0 && sent != -Errno.ENOENT.code() && sent != -Errno.ENODEV.code()) {
            LOG.error("send: the kernel refused {} bytes with errno {}", length, -sent);
        }
        return sent == length;
    }
}
