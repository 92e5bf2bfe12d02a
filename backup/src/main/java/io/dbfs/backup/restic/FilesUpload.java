package io.dbfs.backup.restic;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.dbfs.common.Progress;
import io.dbfs.common.text.Quoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One execution of {@code restic backup} on a mounted snapshot. */
public final class FilesUpload {
    /** With more unreadable files than this, the cause is not in the files, and the run stops. */
    public static final int UNREADABLE_MAX = 100_000;

    private static final int STATUS_INCOMPLETE = 3;

    /**
     * The result of an upload.
     *
     * @param filesRead the number of new and changed files
     * @param bytesAdded the size of the new data in the repository, before compression
     * @param unreadable the reason for each path that restic has skipped
     */
    public record Result(
            String id, long files, long bytes, long filesRead, long bytesAdded, Map<String, String> unreadable) {}

    private final ResticProcess restic;
    private final Cancellation cancellation;
    private final Progress.Step step;
    private final Pattern mountPrefix;
    private final Map<String, String> unreadable = new TreeMap<>();
    private @Nullable JsonObject summary;
    private long bytesDone;
    private long filesDone;

    FilesUpload(ResticProcess restic, Cancellation cancellation, Path mount, Progress.Step step) {
        this.restic = restic;
        this.cancellation = cancellation;
        this.step = step;
        mountPrefix = Pattern.compile("^(" + Pattern.quote(mount.toString()) + "|/?" + Repository.TOP + ")/?");
    }

    Result run() throws IOException {
        restic.onMessages(this::accept);

        int status = restic.run();
        restic.requireSuccess(status == STATUS_INCOMPLETE && !unreadable.isEmpty() ? 0 : status);
        JsonObject totals = summary;
        if (totals == null || !totals.has("snapshot_id")) {
            throw restic.failure("restic has not saved the files");
        }
        return new Result(
                Catalog.shortId(totals.get("snapshot_id").getAsString()),
                number(totals, "total_files_processed"),
                number(totals, "total_bytes_processed"),
                number(totals, "files_new") + number(totals, "files_changed"),
                number(totals, "data_added"),
                unreadable);
    }

    private synchronized boolean accept(JsonObject message) {
        switch (message.get("message_type").getAsString()) {
            case "status" -> advance(number(message, "bytes_done"), number(message, "files_done"));
            case "summary" -> summary = message;
            case "error" -> addError(message);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void advance(long bytes, long files) {
        if (bytes != bytesDone || files != filesDone) {
            restic.progressed();
        }
        step.add(bytes - bytesDone);
        bytesDone = bytes;
        filesDone = files;
    }

    /** An error of the scanner only affects the estimate of the size. */
    private void addError(JsonObject message) {
        if (message.get("during").getAsString().equals("scan")) {
            return;
        }
        String path = mountPrefix.matcher(message.get("item").getAsString()).replaceFirst("/");
        // restic 0.14 does not print the text of an error.
        JsonElement text = message.get("error") instanceof JsonObject error ? error.get("message") : null;
        unreadable.put(
                path,
                text == null ? "restic cannot read it" : text.getAsString().replaceFirst("(?s).*: ", ""));
        if (unreadable.size() > UNREADABLE_MAX) {
            cancellation.cancel("more than " + UNREADABLE_MAX + " files are unreadable, such as " + Quoting.name(path)
                    + "; see: dbfs health");
        }
    }

    private static long number(JsonObject message, String field) {
        return message.has(field) ? message.get(field).getAsLong() : 0;
    }
}
