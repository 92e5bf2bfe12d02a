package io.dbfs.s3.protocol;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/** The reply to one request. Its methods block while the client is slow, and throw UncheckedIOException if it has gone. */
public final class S3Reply {
    private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    /** Clients give up after about a minute of silence. */
    private static final long SILENCE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    private static final String REQUEST_ID = "x-amz-request-id";

    private final Response http;
    private final String requestId;
    private final LongSupplier nanoTime;
    private final Map<String, String> lastingHeaders = new HashMap<>();
    private long lastSentNanos;
    private boolean hasBegunDocument;

    public S3Reply(Response http, String requestId, LongSupplier nanoTime) {
        this.http = http;
        this.requestId = requestId;
        this.nanoTime = nanoTime;
        this.lastSentNanos = nanoTime.getAsLong();
        lastingHeader(REQUEST_ID, requestId);
        // A browser must not reuse a cached reply without CORS headers for a request that needs them.
        lastingHeader("Vary", "Origin");
    }

    /** Sets the status, which is 200 otherwise. */
    public void status(int status) {
        http.setStatus(status);
    }

    public void header(String name, Object value) {
        http.getHeaders().put(name, value.toString());
    }

    /** Sets a header that is also sent if the request fails. */
    public void lastingHeader(String name, String value) {
        lastingHeaders.put(name, value);
        header(name, value);
    }

    /** Sends a part of the body, whose length has been set as a header. */
    public void write(ByteBuffer data) {
        write(data, /* last= */ false);
    }

    private void write(ByteBuffer data, boolean last) {
        try {
            Content.Sink.write(http, last, data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a document as the whole body. */
    public void send(XmlWriter document) {
        writeDocument(document.finish(), /* last= */ true);
    }

    /**
     * Keeps the client waiting during a long copy or completion, as Amazon does: the status 200 is sent early, followed by spaces. An
     * error is then reported in the body alone, where the clients of these operations look for it. To be called often.
     */
    public void keepAlive() {
        if (nanoTime.getAsLong() - lastSentNanos > SILENCE_NANOS_MAX) {
            writeDocument(" ", /* last= */ false);
            lastSentNanos = nanoTime.getAsLong();
        }
    }

    private void writeDocument(String text, boolean last) {
        String sent = text;
        if (!hasBegunDocument) {
            hasBegunDocument = true;
            header("Content-Type", "application/xml");
            sent = DECLARATION + text;
        }
        write(ByteBuffer.wrap(sent.getBytes(StandardCharsets.UTF_8)), last);
    }

    /** Reports a failure. Returns false if an object is being sent already, so that only closing the connection can report it. */
    public boolean fail(S3Exception failure) {
        if (!http.isCommitted()) {
            http.reset();
            lastingHeaders.forEach(this::header);
            status(failure.error().status());
        } else if (!hasBegunDocument) {
            return false;
        }
        send(XmlWriter.error(failure.error(), failure.explanation()).add("RequestId", requestId));
        return true;
    }
}
