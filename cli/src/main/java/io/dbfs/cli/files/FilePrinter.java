package io.dbfs.cli.files;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.dbfs.admin.json.ListedChange;
import io.dbfs.admin.json.ListedFile;
import io.dbfs.admin.json.ListedTransfer;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileChange;
import io.dbfs.files.FileInfo;
import io.dbfs.files.Transfer;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * Prints what a command found: human-readable text, or one JSON object per line. The component names of these records
 * are the format: they may be added, but not changed or removed. Thread-safe.
 */
final class FilePrinter {
    private static final Gson GSON = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .disableHtmlEscaping()
            .create();

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;

    FilePrinter(PrintWriter out, PrintWriter err, boolean json) {
        this.out = out;
        this.err = err;
        this.json = json;
    }

    /** Standard error. */
    PrintWriter err() {
        return err;
    }

    /** Prints human-readable text, which includes its final newline or NUL; nothing with {@code --json}. */
    void text(Object text) {
        if (!json) {
            out.print(text);
            out.flush();
        }
    }

    /** Prints a file as JSON; nothing without {@code --json}. */
    void file(FileInfo file) {
        object(ListedFile.of(file));
    }

    /** Prints a transfer as JSON; nothing without {@code --json}. */
    void transfer(Transfer transfer) {
        object(ListedTransfer.of(transfer));
    }

    /** Prints as JSON that a file waits behind this number of requests at a gateway; nothing without {@code --json}. */
    void waiting(String path, int ahead) {
        object(new WaitingView(path, ahead));
    }

    /**
     * Prints a change as JSON; nothing without {@code --json}.
     *
     * @param cursor resumes after this change
     */
    void change(FileChange change, @Nullable String cursor) {
        object(ListedChange.of(change, cursor));
    }

    /** Returns whether the reader has closed the output. */
    boolean isBroken() {
        return out.checkError();
    }

    /** Prints how many names were deleted at a path as JSON; nothing without {@code --json}. */
    void deleted(String path, long names) {
        object(new DeletedView(path, names));
    }

    /** Prints a record as JSON; nothing without {@code --json}. */
    void object(Record view) {
        if (json) {
            out.println(Quoting.json(GSON.toJson(view)));
        }
    }

    private record WaitingView(String path, int ahead) {}

    private record DeletedView(String path, long deleted) {}
}
