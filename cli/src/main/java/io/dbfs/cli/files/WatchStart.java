package io.dbfs.cli.files;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Timestamps;
import io.dbfs.files.WatchRequest;
import java.time.Instant;
import java.util.regex.Pattern;

/** Where {@code dbfs watch} begins. */
final class WatchStart {
    /** How {@link io.dbfs.files.WatchReply} writes a cursor. */
    private static final Pattern CURSOR = Pattern.compile("A[A-Za-z0-9_-]{15,}");

    private WatchStart() {}

    /**
     * Sets the beginning in a request.
     *
     * @param text a cursor; "oldest"; or a {@link PastTime}
     */
    static void set(WatchRequest.Builder request, String text, Instant now) {
        if (text.equals("oldest")) {
            request.setSinceNanos(0);
        } else if (CURSOR.matcher(text).matches()) {
            request.setCursor(text);
        } else {
            request.setSinceNanos(PastTime.nanos(text, now)
                    .orElseThrow(() -> CommandFailure.usage("--from: '" + text
                            + "' (expected: a cursor from --json, oldest, " + Timestamps.EXPECTED + ")")));
        }
    }
}
