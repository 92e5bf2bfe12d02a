package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Sha256;
import java.security.MessageDigest;
import java.util.HexFormat;

/** SHA-256, which every Java has. */
public final class Digests {
    private Digests() {}

    public static MessageDigest sha256() {
        return Sha256.newDigest();
    }

    /** For messages. */
    static String hex(ByteString digest) {
        return HexFormat.of().formatHex(digest.toByteArray());
    }
}
