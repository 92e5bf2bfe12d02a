package io.dbfs.s3.protocol;

import com.google.common.primitives.Longs;
import io.dbfs.proto.S3ObjectRecord;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.Checksum;

/** The checksums that clients can send with a body. Their values are in Base64. */
public enum ChecksumAlgorithm {
    CRC32,
    CRC32C,
    CRC64NVME,
    SHA1,
    SHA256;

    /** A checksum that is being computed. */
    record Running(Sink sink, Supplier<byte[]> result) {}

    /** Receives a range of an array. */
    interface Sink {
        void update(byte[] bytes, int offset, int length);
    }

    /** Returns the algorithm of this name in any case; fails with NotImplemented. */
    public static ChecksumAlgorithm named(String name) {
        return Arrays.stream(values())
                .filter(algorithm -> algorithm.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> S3Exception.notImplemented("the checksum algorithm " + name));
    }

    /** Returns the algorithm whose header a request has; fails with InvalidRequest if there are several. */
    public static Optional<ChecksumAlgorithm> sentWith(S3Request request) {
        List<ChecksumAlgorithm> sent = Arrays.stream(values())
                .filter(algorithm -> algorithm.valueIn(request).isPresent()
                        || request.header("x-amz-trailer")
                                .filter(algorithm.header()::equalsIgnoreCase)
                                .isPresent())
                .toList();
        if (sent.size() > 1) {
            throw new S3Exception(S3Error.INVALID_REQUEST, "checksums: " + sent + " (expected: at most one)");
        }
        return sent.stream().findFirst();
    }

    /** Returns the checksum in a request. The JavaScript SDK puts that of an empty body into presigned URLs, which is ignored. */
    Optional<String> valueIn(S3Request request) {
        return request.header(header())
                .filter(value -> request.sentHeaders().containsKey(header())
                        || !value.equals(Base64.getEncoder()
                                .encodeToString(start().result().get())));
    }

    public String header() {
        return "x-amz-checksum-" + name().toLowerCase(Locale.ROOT);
    }

    /** The name of its XML element. */
    public String element() {
        return "Checksum" + name();
    }

    Running start() {
        return switch (this) {
            case CRC32 -> running(new java.util.zip.CRC32());
            case CRC32C -> running(new java.util.zip.CRC32C());
            case CRC64NVME -> running(new Crc64Nvme());
            case SHA1 -> running(ContentHasher.digest("SHA-1"));
            case SHA256 -> running(ContentHasher.digest("SHA-256"));
        };
    }

    private Running running(Checksum crc) {
        return new Running(crc::update, () -> bytesOf(crc.getValue()));
    }

    private static Running running(MessageDigest digest) {
        return new Running(digest::update, digest::digest);
    }

    /** Whether the checksum of an object can be computed from those of its parts. */
    public boolean isCrc() {
        return this != SHA1 && this != SHA256;
    }

    private CrcPolynomial polynomial() {
        return switch (this) {
            case CRC32 -> new CrcPolynomial(0xEDB88320L, Integer.SIZE);
            case CRC32C -> new CrcPolynomial(0x82F63B78L, Integer.SIZE);
            case CRC64NVME -> new CrcPolynomial(Crc64Nvme.POLYNOMIAL, Long.SIZE);
            case SHA1, SHA256 -> throw new IllegalStateException(this + " is not a CRC");
        };
    }

    private byte[] bytesOf(long crc) {
        return Arrays.copyOfRange(
                Longs.toByteArray(crc), Long.BYTES - polynomial().bits() / Byte.SIZE, Long.BYTES);
    }

    /** Returns the CRC of the bytes of all parts. */
    public String ofWhole(List<S3ObjectRecord> parts) {
        CrcPolynomial polynomial = polynomial();
        long whole = 0;
        for (S3ObjectRecord part : parts) {
            long crc = new BigInteger(1, Base64.getDecoder().decode(part.getChecksum())).longValue();
            whole = polynomial.concatenate(whole, crc, part.getSize());
        }
        return Base64.getEncoder().encodeToString(bytesOf(whole));
    }

    /** Returns the checksum of the checksums of all parts, followed by their number. */
    public String composite(List<S3ObjectRecord> parts) {
        Running running = start();
        for (S3ObjectRecord part : parts) {
            byte[] checksum = Base64.getDecoder().decode(part.getChecksum());
            running.sink().update(checksum, 0, checksum.length);
        }
        return Base64.getEncoder().encodeToString(running.result().get()) + "-" + parts.size();
    }

    /**
     * Computes the CRC of concatenated parts from the CRCs of the parts, as zlib's {@code crc32_combine} does. Completing an upload
     * therefore reads no data.
     *
     * @param reversed the coefficients, with that of x^0 in the highest of the {@code bits}
     */
    private record CrcPolynomial(long reversed, int bits) {
        long concatenate(long first, long second, long secondBytes) {
            // Appending n bytes multiplies the first CRC by x^(8n), which is built from repeated squares of x^8.
            long shifted = first;
            long square = 1L << (bits - 1 - Byte.SIZE);
            for (long left = secondBytes; left != 0; left >>>= 1) {
                if ((left & 1) != 0) {
                    shifted = multiply(shifted, square);
                }
                square = multiply(square, square);
            }
            return shifted ^ second;
        }

        private long multiply(long left, long right) {
            long product = 0;
            long multiple = right;
            for (int bit = bits - 1; bit >= 0; bit--) {
                product ^= -((left >>> bit) & 1) & multiple;
                multiple = (multiple >>> 1) ^ (-(multiple & 1) & reversed);
            }
            return product;
        }
    }
}
