package io.dbfs.s3.protocol;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.jetty.http.DateGenerator;
import org.eclipse.jetty.http.HttpDateTime;

/**
 * The values that conditional requests compare (RFC 9110, section 13).
 *
 * @param etag the ETag without quotes
 */
public record Validators(String etag, Instant modified) {
    /** The result of the conditions of a read. */
    public enum Outcome {
        PROCEED,
        NOT_MODIFIED,
        FAILED
    }

    /** Evaluates the four conditional headers, whose names may have a prefix such as "x-amz-copy-source-". */
    public Outcome evaluate(S3Request request, String prefix) {
        boolean holds = request.header(prefix + "if-match")
                .map(this::matches)
                .or(() -> time(request, prefix + "if-unmodified-since").map(since -> !isModifiedSince(since)))
                .orElse(true);
        if (!holds) {
            return Outcome.FAILED;
        }
        boolean differs = request.header(prefix + "if-none-match")
                .map(etags -> !matches(etags.replace("W/", "")))
                .or(() -> time(request, prefix + "if-modified-since").map(this::isModifiedSince))
                .orElse(true);
        return differs ? Outcome.PROCEED : Outcome.NOT_MODIFIED;
    }

    /** Whether a list of ETags, with or without quotes, has this one or is "*". */
    public boolean matches(String etags) {
        return Splitter.on(',')
                .trimResults()
                .splitToStream(etags)
                .anyMatch(one -> one.equals("*") || unquote(one).equals(etag));
    }

    /** Whether the value of {@code If-Range} describes this object. */
    public boolean isCurrent(String validator) {
        return unquote(validator).equals(etag) || validator.equals(lastModified());
    }

    /** The value of the header {@code Last-Modified}. */
    public String lastModified() {
        return DateGenerator.formatDate(modified);
    }

    private boolean isModifiedSince(Instant since) {
        return modified.getEpochSecond() > since.getEpochSecond();
    }

    /** A malformed date is ignored, as the RFC requires. */
    private static Optional<Instant> time(S3Request request, String header) {
        return request.header(header)
                .map(HttpDateTime::parseToEpoch)
                .filter(millis -> millis != -1)
                .map(Instant::ofEpochMilli);
    }

    public static String quote(String etag) {
        return '"' + etag + '"';
    }

    public static String unquote(String etag) {
        return CharMatcher.is('"').trimFrom(etag.strip());
    }

    public static S3Exception failure() {
        return new S3Exception(S3Error.PRECONDITION_FAILED, "at least one of the preconditions does not hold");
    }
}
