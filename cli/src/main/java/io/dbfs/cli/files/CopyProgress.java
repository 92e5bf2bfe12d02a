package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.RateWindow;
import io.dbfs.cli.base.TerminalLine;
import io.dbfs.commands.ParallelCopies.CopyListener;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import io.dbfs.files.FileInfo;
import java.time.Duration;

/** A line on the terminal with the files and bytes copied, the rate of the last seconds and the time left. Thread-safe. */
final class CopyProgress implements CopyListener {
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private long files;
    private long bytes;
    /** Whether more files may be found, so that the time left is unknown. */
    private boolean scanning;

    private final FilePrinter printer;
    private final TerminalLine line;
    private final TimeSource time;
    private final RateWindow rate;
    private long filesDone;
    /**
     * The number of requests ahead of one of these files in a gateway's queue, or -1 if bytes have been copied since.
     */
    private int ahead = -1;

    private long bytesDone;

    CopyProgress(FilePrinter printer, TerminalLine line, TimeSource time) {
        this.printer = printer;
        this.line = line;
        this.time = time;
        rate = new RateWindow(WINDOW, time.monotonicNanos());
    }

    @Override
    public synchronized void expect(long sizeBytes) {
        files++;
        bytes += sizeBytes;
        scanning = true;
    }

    @Override
    public synchronized void scanned() {
        scanning = false;
    }

    @Override
    public synchronized void addBytes(long count) {
        bytesDone += count;
        ahead = -1;
        show();
    }

    @Override
    public synchronized void waiting(ByteString path, int requests) {
        printer.waiting(JsonText.path(path), requests);
        ahead = requests;
        show();
    }

    @Override
    public synchronized void addFile() {
        filesDone++;
        show();
    }

    private void show() {
        long now = time.monotonicNanos();
        if (now - rate.lastNanos() >= INTERVAL_NANOS) {
            rate.add(now, bytesDone);
            line.show(text());
        }
    }

    private String text() {
        String done = filesDone + " of " + files + (scanning ? "+" : "") + " files, "
                + Quantities.describeBytes(bytesDone) + ", ";
        return ahead >= 0
                ? done + rate.describe(0) + ", queued behind " + ahead
                : done + rate.describe(scanning ? 0 : bytes - bytesDone);
    }

    @Override
    public void copied(FileInfo file) {
        printer.file(file);
    }

    @Override
    public synchronized void failed(String message) {
        line.clear();
        printer.err().println(message);
    }

    @Override
    public synchronized void close() {
        line.clear();
    }
}
