package io.dbfs.test.bench.side;

import io.dbfs.test.bench.report.BenchProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The kernel's caches of pages, entries and inodes. */
public final class PageCache {
    private static final Path DROP = Path.of("/proc/sys/vm/drop_caches");

    private final BenchProgress progress;
    private boolean refusalTold;

    public PageCache(BenchProgress progress) {
        this.progress = progress;
    }

    /** Empties them, as far as this user may. */
    void drop() throws IOException {
        ShortCommands.run("sync");
        if (Files.isWritable(DROP)) {
            Files.writeString(DROP, "3");
        } else if (!refusalTold) {
            refusalTold = true;
            progress.note("the page cache cannot be dropped (needs root): cold reads may come from memory");
        }
    }
}
