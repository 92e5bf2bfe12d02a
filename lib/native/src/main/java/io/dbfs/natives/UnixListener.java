package io.dbfs.natives;

/** Listens for {@link UnixSocket}s on a name in the abstract namespace; closing it releases the name. */
public final class UnixListener implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final Descriptor descriptor;

    private UnixListener(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Starts listening.
     *
     * @param name 1 to 107 bytes
     * @throws NativeException if the name is in use
     */
    public static UnixListener bind(String name) throws NativeException {
        UnixAddress address = new UnixAddress(name);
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
