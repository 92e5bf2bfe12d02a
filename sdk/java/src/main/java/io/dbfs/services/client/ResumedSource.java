package io.dbfs.services.client;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** Continues with the stream that has verified a transfer, because some sources can be opened only once. Used by one thread. */
final class ResumedSource implements UploadSource, AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;

    private final UploadSource source;
    private @Nullable InputStream verified;
    private long position;
    private boolean lacksStart;

    ResumedSource(UploadSource source) {
        this.source = source;
    }

    /** Returns the SHA-256 digest of the first bytes, or of all if there are fewer. */
    ByteString digest(long bytes) throws IOException {
        lacksStart = true;
        InputStream input = open(0);
        lacksStart = false;
        verified = input;
        position = bytes;
        MessageDigest digest = Sha256.newDigest();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = bytes; left > 0; left -= buffer.length) {
            digest.update(buffer, 0, input.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
        }
        return ByteString.copyFrom(digest.digest());
    }

    /** Whether {@link #digest} has failed because the source cannot be opened at its start. */
    boolean lacksStart() {
        return lacksStart;
    }

    @Override
    public InputStream open(long offset) throws IOException {
        InputStream input = verified;
        if (input != null && offset == position) {
            verified = null;
            return input;
        }
        close();
        return source.open(offset);
    }

    @Override
    public void close() throws IOException {
        if (verified != null) {
            verified.close();
            verified = null;
        }
    }
}
