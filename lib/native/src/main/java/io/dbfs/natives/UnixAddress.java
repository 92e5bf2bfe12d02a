package io.dbfs.natives;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;

/** {@code struct sockaddr_un} (unix(7)). */
final class UnixAddress {
    static final int AF_UNIX = 1;
    /** Preserves message boundaries. */
    static final int SOCK_SEQPACKET = 5;

    static final int SOCK_CLOEXEC = 0x80000;

    private static final int PATH_BYTES = 108;
    private static final int FAMILY_BYTES = 2;

    private final Pointer memory = Memory.allocateDirect(SystemCalls.RUNTIME, FAMILY_BYTES + PATH_BYTES, true);
    private final int length;

    /** A name in the abstract namespace, which exists without a file, and only within one network namespace. */
    UnixAddress(String name) {
        this(name, FAMILY_BYTES + 1);
    }

    UnixAddress(Path file) {
        this(file.toString(), FAMILY_BYTES);
    }

    /** A zero byte precedes an abstract name, and follows a path. */
    private UnixAddress(String name, int offset) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length >= PATH_BYTES) {
            throw new IllegalArgumentException("name of a socket: " + name + " (expected: 1 to 107 bytes)");
        }
        memory.putShort(0, (short) AF_UNIX);
        memory.put(offset, bytes, 0, bytes.length);
        length = FAMILY_BYTES + 1 + bytes.length;
    }

    Pointer memory() {
        return memory;
    }

    int length() {
        return length;
    }

    /** A new, unconnected socket. */
    static Descriptor socket() throws NativeException {
        return Descriptor.of("socket", SystemCalls.C.socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0));
    }
}
