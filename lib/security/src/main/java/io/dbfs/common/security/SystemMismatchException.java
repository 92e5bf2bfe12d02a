package io.dbfs.common.security;

import java.io.IOException;

/** Two processes belong to different systems. The message is one line with the likely cause and the remedy. */
public final class SystemMismatchException extends IOException {
    private static final long serialVersionUID = 1;

    public SystemMismatchException(String clientSystem, String serverSystem) {
        super("the server belongs to system " + serverSystem + ", but the client belongs to system " + clientSystem
                + ". Probably the supernode was started without its data directory, the system was created again, or"
                + " an address is wrong. Start the supernode with its original data, or correct the address;"
                + " if the system was replaced on purpose, restart mounts and gateways");
    }
}
