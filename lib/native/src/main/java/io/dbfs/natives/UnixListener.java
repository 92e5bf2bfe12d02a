package io.dbfs.natives;

import java.nio.file.Path;

/** Listens for {@link UnixSocket}s. */
public final class UnixListener implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final Descriptor descriptor;

    private UnixListener(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Starts listening on a name in the abstract namespace, which closing releases.
     *
     * @param name 1 to 107 bytes
     * @throws NativeException if the name is in use
     */
    public static UnixListener bind(String name) throws NativeException {
        return bind(new UnixAddress(name));
    }

    /**
     * Creates a socket file, which closing does not delete, and starts listening on it.
     *
     * @throws NativeException if the file exists or cannot be created
     */
    public static UnixListener bind(Path file) throws NativeException {
        return bind(new UnixAddress(file));
    }

    private static UnixListener bind(UnixAddress address) throws NativeException {
        Descriptor descriptor = UnixAddress.socket();
        try {
            descriptor.call("bind", number -> SystemCalls.C.bind(number, address.memory(), address.length()));
            descriptor.call("listen", number -> SystemCalls.C.listen(number, BACKLOG));
            return new UnixListener(descriptor);
        } catch (NativeException e) {
            descriptor.close();
            throw e;
        }
    }

    /**
     * Waits for the next connection.
     *
     * @throws NativeException if this listener is closed, or the process is out of descriptors
     */
    public UnixSocket accept() throws NativeException {
        int accepted = (int)
                descriptor.call("accept", number -> SystemCalls.C.accept4(number, 0, 0, UnixAddress.SOCK_CLOEXEC));
        return new UnixSocket(Descriptor.of("accept", accepted));
    }

    /** Also interrupts {@link #accept}. */
    @Override
    public void close() {
        UnixSocket.shutDown(descriptor);
        descriptor.close();
    }
}
