package io.dbfs.server.encryption;

import java.io.IOException;

/** The supernode, which has the key of a node, does not respond. */
final class KeyUnreachableException extends IOException {
    private static final long serialVersionUID = 1;

    KeyUnreachableException(String message, Throwable cause) {
        super(message, cause);
    }
}
