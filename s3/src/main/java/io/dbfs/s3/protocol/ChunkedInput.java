package io.dbfs.s3.protocol;

import com.google.common.base.Joiner;
import io.dbfs.common.security.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes the content encoding {@code aws-chunked}. Bytes are returned before the signature of their chunk is verified, so that a
 * chunk of any size needs no memory; they can be trusted once the end has been read. Not thread-safe.
 */
final class ChunkedInput extends InputStream {
    private static final Pattern CHUNK_HEADER =
            Pattern.compile("([0-9a-fA-F]{1,15})(?:;chunk-signature=([0-9a-f]{64}))?");
    private static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";
    private static final int LINE_BYTES_MAX = 256;
    /** A checksum, a signature, and the empty lines that clients put around them. */
    private static final int TRAILER_LINES_MAX = 8;

    private final InputStream encoded;
    private final Optional<SignatureChain> signatures;
    private final MessageDigest chunkHash = Sha256.newDigest();
    private final Map<String, String> trailers = new TreeMap<>();
    private String chunkSignature = "";
    private long chunkBytesLeft;
    private boolean ended;

    /** @param signatures empty if the chunks are not signed */
    ChunkedInput(InputStream encoded, Optional<SignatureChain> signatures) {
        this.encoded = encoded;
        this.signatures = signatures;
    }

    /** Returns a trailing header, after the end has been read. */
    Optional<String> trailer(String name) {
        return Optional.ofNullable(trailers.get(name));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (chunkBytesLeft == 0 && !ended) {
            beginChunk();
        }
        if (ended) {
            return -1;
        }
        int read = encoded.read(target, offset, (int) Math.min(length, chunkBytesLeft));
        if (read < 0) {
            throw malformed("the body ends within a chunk");
        }
        if (signatures.isPresent()) {
            chunkHash.update(target, offset, read);
        }
        chunkBytesLeft -= read;
        if (chunkBytesLeft == 0) {
            verifyChunk();
            if (!line().equals(Optional.of(""))) {
                throw malformed("a chunk is not followed by a line break");
            }
        }
        return read;
    }

    private void beginChunk() throws IOException {
        Matcher header = CHUNK_HEADER.matcher(line().orElseThrow(() -> malformed("the final chunk is missing")));
        if (!header.matches()) {
            throw malformed("a chunk does not start with its size");
        }
        chunkBytesLeft = Long.parseLong(header.group(1), 16);
        chunkSignature = Objects.requireNonNullElse(header.group(2), "");
        if (chunkBytesLeft == 0) {
            verifyChunk();
            readTrailers();
            ended = true;
        }
    }

    private void verifyChunk() {
        signatures.ifPresent(chain -> chain.verifyChunk(chunkHash.digest(), chunkSignature));
    }

    private void readTrailers() throws IOException {
        int count = 0;
        for (Optional<String> line = line(); line.isPresent(); line = line()) {
            int colon = line.get().indexOf(':');
            if (++count > TRAILER_LINES_MAX || (colon < 0 && !line.get().isEmpty())) {
                throw malformed("the final chunk is followed by something other than trailing headers");
            }
            if (colon >= 0) {
                trailers.put(
                        line.get().substring(0, colon).toLowerCase(Locale.ROOT),
                        line.get().substring(colon + 1).strip());
            }
        }
        String signature = Objects.requireNonNullElse(trailers.remove(TRAILER_SIGNATURE), "");
        if (signatures.isPresent() && !trailers.isEmpty()) {
            signatures
                    .get()
                    .verifyTrailer(Joiner.on('\n').withKeyValueSeparator(':').join(trailers) + "\n", signature);
        }
    }

    /** Returns the next line without its line break; empty at the end of the body. */
    private Optional<String> line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = encoded.read(); next != '\n'; next = encoded.read()) {
            if (next < 0) {
                return line.isEmpty()
                        ? Optional.empty()
                        : Optional.of(line.toString().strip());
            }
            if (line.length() == LINE_BYTES_MAX) {
                throw malformed("a line is longer than " + LINE_BYTES_MAX + " bytes");
            }
            line.append((char) next);
        }
        return Optional.of(line.toString().strip());
    }

    private static S3Exception malformed(String reason) {
        return new S3Exception(S3Error.INCOMPLETE_BODY, "invalid aws-chunked encoding: " + reason);
    }
}
