package io.dbfs.s3;

import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.util.Optional;

/** Presents the system's encryption at rest as SSE-S3, which also encrypts every object with keys that the server manages. */
final class ServerSideEncryption {
    static final String HEADER = "x-amz-server-side-encryption";

    private static final String AES256 = "AES256";

    private ServerSideEncryption() {}

    /** Reports the encryption of an object, or refuses a request for encryption that the system does not provide. */
    static void confirm(S3Call call) {
        Optional<String> wanted = call.request().header(HEADER);
        if (wanted.isPresent() && !wanted.get().equals(AES256)) {
            throw S3Exception.notImplemented(HEADER + ": " + wanted.get() + "; use " + AES256);
        }
        boolean isEncrypted = call.gateway().users().isEncryptedAtRest(wanted.isPresent());
        if (wanted.isPresent() && !isEncrypted) {
            throw new S3Exception(
                    S3Error.NOT_IMPLEMENTED,
                    "server-side encryption requires that all servers are encrypted at rest; run `dbfs encryption enable`"
                            + " (for a single-process system, `dbfs up DIR --encrypt`), or do not request it");
        }
        if (isEncrypted && !call.request().key().isEmpty()) {
            call.reply().header(HEADER, AES256);
        }
    }
}
