package io.dbfs.s3.protocol;

import io.dbfs.proto.S3ObjectRecord;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Computes the ETag of an object or part, which is its MD5, and optionally a checksum. Not thread-safe. */
public final class ContentHasher {
    private final MessageDigest md5 = digest("MD5");
    private final Optional<ChecksumAlgorithm> algorithm;
    private final Optional<ChecksumAlgorithm.Running> checksum;

    public ContentHasher(Optional<ChecksumAlgorithm> algorithm) {
        this.algorithm = algorithm;
        this.checksum = algorithm.map(ChecksumAlgorithm::start);
    }

    static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JRE has " + algorithm, e);
        }
    }

    /** Returns the ETag of an object that consists of these parts. */
    public static String multipartEtag(List<S3ObjectRecord> parts) {
        MessageDigest md5 = digest("MD5");
        parts.forEach(part -> md5.update(HexFormat.of().parseHex(part.getEtag())));
        return HexFormat.of().formatHex(md5.digest()) + "-" + parts.size();
    }

    /** Adds the first bytes of an array. */
    public void update(byte[] bytes, int length) {
        md5.update(bytes, 0, length);
        checksum.ifPresent(running -> running.sink().update(bytes, 0, length));
    }

    /** Returns a record with the ETag and the checksum. */
    public S3ObjectRecord finish() {
        return S3ObjectRecord.newBuilder()
                .setEtag(HexFormat.of().formatHex(md5.digest()))
                .setChecksumAlgorithm(algorithm.map(ChecksumAlgorithm::name).orElse(""))
                .setChecksum(checksum.map(running -> Base64.getEncoder()
                                .encodeToString(running.result().get()))
                        .orElse(""))
                .build();
    }
}
