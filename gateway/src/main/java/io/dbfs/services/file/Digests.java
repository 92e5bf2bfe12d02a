package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Sha256;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes SHA-256 digests, which every Java runtime supports. */
public final class Digests {
    private Digests() {}

    public static MessageDigest sha256() {
        return Sha256.newDigest();
    }

    /** Formats a digest for messages. */
    static String hex(ByteString digest) {
        return HexFormat.of().formatHex(digest.toByteArray());
    }
}
