package io.dbfs.natives;

import jnr.ffi.Memory;
import jnr.ffi.Pointer;
import org.jspecify.annotations.Nullable;

/**
 * Memory for one message at a time in the format of sendmsg(2) and recvmsg(2), with room for one descriptor: {@code struct
 * msghdr}, {@code struct iovec}, {@code struct cmsghdr} with its data, and the message's bytes. Layouts are those of 64-bit
 * Linux.
 */
final class Envelope {
    private static final int HEADER_BYTES = 56;
    private static final int VECTOR = HEADER_BYTES;
    private static final int CONTROL = VECTOR + 16;
    /** Without padding, into which the kernel could put a second descriptor that would leak. */
    private static final int CONTROL_BYTES = 16 + Integer.BYTES;

    private static final int DESCRIPTOR = CONTROL + 16;
    private static final int DATA = CONTROL + 24;

    private static final int VECTOR_ADDRESS = 16;
    private static final int VECTOR_COUNT = 24;
    private static final int CONTROL_ADDRESS = 32;
    private static final int CONTROL_LENGTH = 40;
    private static final int FLAGS = 48;

    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_TRUNC = 0x20;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x40000000;

    private final int bytesMax;
    private final Pointer memory;

    Envelope(int bytesMax) {
        this.bytesMax = bytesMax;
        this.memory = Memory.allocateDirect(SystemCalls.RUNTIME, DATA + bytesMax, true);
        memory.putAddress(VECTOR_ADDRESS, memory.address() + VECTOR);
        memory.putLong(VECTOR_COUNT, 1);
        memory.putAddress(VECTOR, memory.address() + DATA);
    }

    /** Sends a message, with a descriptor unless that is negative. Returns as sendmsg(2). */
    long send(int socket, byte[] message, int passed) {
        if (message.length == 0 || message.length > bytesMax) {
            throw new IllegalArgumentException(
                    "message of " + message.length + " bytes (expected: 1 to " + bytesMax + ")");
        }
        memory.put(DATA, message, 0, message.length);
        prepare(message.length, passed >= 0 ? CONTROL_BYTES : 0);
        memory.putLong(CONTROL, CONTROL_BYTES);
        memory.putInt(CONTROL + 8, SOL_SOCKET);
        memory.putInt(CONTROL + 12, SCM_RIGHTS);
        memory.putInt(DESCRIPTOR, passed);
        return SystemCalls.C.sendmsg(socket, memory.address(), MSG_NOSIGNAL);
    }

    /** As recvmsg(2): the message's length, 0 at the connection's end. */
    long receive(int socket) {
        prepare(bytesMax, CONTROL_BYTES);
        return SystemCalls.C.recvmsg(socket, memory.address(), MSG_CMSG_CLOEXEC);
    }

    private void prepare(int length, int controlLength) {
        memory.putLong(VECTOR + 8, length);
        memory.putAddress(CONTROL_ADDRESS, controlLength == 0 ? 0 : memory.address() + CONTROL);
        memory.putLong(CONTROL_LENGTH, controlLength);
        memory.putInt(FLAGS, 0);
    }

    /** The content of the last received message. */
    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        memory.get(DATA, bytes, 0, length);
        return bytes;
    }

    /** Whether the last received message was truncated. */
    boolean isCutOff() {
        return (memory.getInt(FLAGS) & MSG_TRUNC) != 0;
    }

    /** The file passed with the last received message. */
    @Nullable
    ReadableFile file() throws NativeException {
        if (memory.getLong(CONTROL_LENGTH) < CONTROL_BYTES || memory.getInt(CONTROL + 12) != SCM_RIGHTS) {
            return null;
        }
        return new ReadableFile(Descriptor.of("recvmsg", memory.getInt(DESCRIPTOR)));
    }
}
