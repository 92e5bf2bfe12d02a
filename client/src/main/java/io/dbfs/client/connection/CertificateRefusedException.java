package io.dbfs.client.connection;

import java.io.IOException;

/** A certificate cannot be used, and retrying will not help. The message is one line with the cause and the remedy. */
public final class CertificateRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    CertificateRefusedException(String message) {
        super(message);
    }
}
