package io.dbfs.s3.protocol;

import com.google.common.base.Throwables;
import com.google.common.io.BaseEncoding;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.security.Sha256;
import io.dbfs.proto.S3ObjectRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The body of a request, which is verified against everything that the client has said about it: its length, its signed hash or
 * chunk signatures, Content-MD5, and a checksum in a header or trailer. Not thread-safe.
 */
public final class RequestBody {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int MD5_BYTES = 16;
    private static final Pattern SHA256 = Pattern.compile("[0-9a-fA-F]{64}");

    private final S3Request request;
    private final String payloadHash;
    private final Optional<MessageDigest> sha256;
    private final Optional<ChunkedInput> chunks;
    private final Optional<String> md5;
    private final Optional<ChecksumAlgorithm> sentChecksum;
    private final long length;

    /** @param sentChecksum the checksum that describes this body, if the request has one */
    public RequestBody(SignedRequest signed, Optional<ChecksumAlgorithm> sentChecksum) {
        this.request = signed.request();
        this.sentChecksum = sentChecksum;
        this.payloadHash = request.header("x-amz-content-sha256").orElse("UNSIGNED-PAYLOAD");
        this.sha256 = SHA256.matcher(payloadHash).matches() ? Optional.of(Sha256.newDigest()) : Optional.empty();
        this.chunks = sha256.isPresent() ? Optional.empty() : chunksOf(signed, payloadHash);
        this.md5 = request.header("content-md5").map(RequestBody::parseMd5);
        this.length = lengthOf(request, chunks.isPresent());
        Optional<String> trailer = request.header("x-amz-trailer");
        if (trailer.isPresent()
                && sentChecksum
                        .filter(sent -> sent.header().equalsIgnoreCase(trailer.get()))
                        .isEmpty()) {
            throw S3Exception.notImplemented("the trailer " + trailer.get());
        }
    }

    public static RequestBody of(SignedRequest signed) {
        return new RequestBody(signed, ChecksumAlgorithm.sentWith(signed.request()));
    }

    private static Optional<ChunkedInput> chunksOf(SignedRequest signed, String payloadHash) {
        return switch (payloadHash) {
            case "UNSIGNED-PAYLOAD" -> Optional.empty();
            case "STREAMING-UNSIGNED-PAYLOAD-TRAILER" ->
                Optional.of(new ChunkedInput(signed.request().input(), Optional.empty()));
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" -> {
                if (signed.chain().isEmpty()) {
                    throw new S3Exception(S3Error.INVALID_REQUEST, "signed chunks require signature version 4");
                }
                yield Optional.of(new ChunkedInput(signed.request().input(), signed.chain()));
            }
            default ->
                throw S3Exception.invalid(
                        "x-amz-content-sha256", payloadHash, "a SHA-256, UNSIGNED-PAYLOAD or a form of STREAMING");
        };
    }

    private static String parseMd5(String header) {
        if (!BaseEncoding.base64().canDecode(header) || BaseEncoding.base64().decode(header).length != MD5_BYTES) {
            throw new S3Exception(S3Error.INVALID_DIGEST, "Content-MD5: " + header + " (expected: 16 bytes in Base64)");
        }
        return HexFormat.of().formatHex(BaseEncoding.base64().decode(header));
    }

    private static long lengthOf(S3Request request, boolean isChunked) {
        // The chunk headers would be stored as a part of the object.
        if (!isChunked
                && request.header("content-encoding")
                        .filter(value -> value.contains("aws-chunked"))
                        .isPresent()) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST, "aws-chunked requires a form of STREAMING in x-amz-content-sha256");
        }
        String header = isChunked ? "x-amz-decoded-content-length" : "content-length";
        Optional<String> length = request.header(header);
        if (length.isEmpty()
                && (isChunked || request.header("transfer-encoding").isPresent())) {
            throw new S3Exception(S3Error.MISSING_CONTENT_LENGTH, "the header " + header + " is missing");
        }
        return Numbers.parse(header, length.orElse("0"), 0, Long.MAX_VALUE);
    }

    /** The number of bytes that the client has announced. */
    public long length() {
        return length;
    }

    /**
     * Passes the body to a sink, which must not make it visible before this method has returned.
     *
     * @param required a checksum to compute even if the client sends none
     * @return the ETag and checksum
     */
    @CanIgnoreReturnValue
    public S3ObjectRecord transferTo(Consumer<ByteBuffer> sink, Optional<ChecksumAlgorithm> required) {
        if (required.isPresent() && sentChecksum.isPresent() && !required.equals(sentChecksum)) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST,
                    "checksum: " + sentChecksum.get() + " (expected: " + required.get()
                            + ", as the upload was created with)");
        }
        ContentHasher hasher = new ContentHasher(sentChecksum.or(() -> required));
        try {
            copy(chunks.isPresent() ? chunks.get() : request.input(), hasher, sink);
        } catch (IOException e) {
            boolean timedOut = Throwables.getRootCause(e) instanceof TimeoutException;
            throw new S3Exception(
                    timedOut ? S3Error.REQUEST_TIMEOUT : S3Error.INCOMPLETE_BODY,
                    "the client stopped sending the body");
        }
        S3ObjectRecord found = hasher.finish();
        verify(found);
        return found;
    }

    private void copy(InputStream input, ContentHasher hasher, Consumer<ByteBuffer> sink) throws IOException {
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, length)];
        for (long left = length; left > 0; left -= buffer.length) {
            int count = (int) Math.min(buffer.length, left);
            if (input.readNBytes(buffer, 0, count) < count) {
                throw new S3Exception(
                        S3Error.INCOMPLETE_BODY, "the body is shorter than the announced " + length + " bytes");
            }
            sha256.ifPresent(digest -> digest.update(buffer, 0, count));
            hasher.update(buffer, count);
            sink.accept(ByteBuffer.wrap(buffer, 0, count));
        }
        // This also reads and verifies the final chunk and the trailer.
        if (input.read() >= 0) {
            throw new S3Exception(
                    S3Error.INCOMPLETE_BODY, "the body is longer than the announced " + length + " bytes");
        }
    }

    private void verify(S3ObjectRecord found) {
        if (sha256.isPresent()
                && !HexFormat.of().formatHex(sha256.get().digest()).equalsIgnoreCase(payloadHash)) {
            throw new S3Exception(S3Error.CONTENT_SHA256_MISMATCH, "the body does not match x-amz-content-sha256");
        }
        if (md5.isPresent() && !md5.get().equals(found.getEtag())) {
            throw new S3Exception(S3Error.BAD_DIGEST, "the body does not match Content-MD5");
        }
        if (sentChecksum.isPresent()) {
            String name = sentChecksum.get().header();
            List<String> sent = Stream.concat(
                            sentChecksum.get().valueIn(request).stream(),
                            chunks.flatMap(input -> input.trailer(name)).stream())
                    .toList();
            if (sent.isEmpty()) {
                throw new S3Exception(S3Error.INVALID_REQUEST, "the trailer " + name + " was announced but not sent");
            }
            if (!sent.stream().allMatch(found.getChecksum()::equals)) {
                throw new S3Exception(S3Error.BAD_DIGEST, "the body does not match " + name);
            }
        }
    }
}
