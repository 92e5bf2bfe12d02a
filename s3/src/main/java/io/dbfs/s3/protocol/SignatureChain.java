package io.dbfs.s3.protocol;

import io.dbfs.common.security.Sha256;
import java.util.HexFormat;
import java.util.List;

/**
 * Verifies the version 4 signatures of one request: that of its headers, then those of its chunks and trailer, each of which includes
 * the previous one. Not thread-safe.
 */
public final class SignatureChain {
    static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String EMPTY_HASH = hash("");

    private final byte[] key;
    private final String timeAndScope;
    private String previous = "";

    /** @param scope the date, region, service and terminator of the credential */
    SignatureChain(String secret, String time, List<String> scope) {
        byte[] derived = Hmac.bytes("AWS4" + secret);
        for (String part : scope) {
            derived = Hmac.sha256(derived, part);
        }
        this.key = derived;
        this.timeAndScope = time + "\n" + String.join("/", scope);
    }

    void verifyRequest(String canonicalRequest, String signature) {
        verify(ALGORITHM, hash(canonicalRequest), signature);
    }

    public void verifyChunk(byte[] sha256, String signature) {
        verify(
                ALGORITHM + "-PAYLOAD",
                previous + "\n" + EMPTY_HASH + "\n" + HexFormat.of().formatHex(sha256),
                signature);
    }

    /** Verifies the trailer, which has a line "name:value" for each header. */
    public void verifyTrailer(String trailer, String signature) {
        verify(ALGORITHM + "-TRAILER", previous + "\n" + hash(trailer), signature);
    }

    private void verify(String kind, String subject, String signature) {
        Hmac.requireEqual(
                HexFormat.of().formatHex(Hmac.sha256(key, kind + "\n" + timeAndScope + "\n" + subject)), signature);
        previous = signature;
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(Hmac.bytes(text)));
    }
}
