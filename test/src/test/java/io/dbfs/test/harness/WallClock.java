package io.dbfs.test.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.Map;

/** The wall clock of some processes, shifted by libfaketime. Their monotonic clock and the machine's clocks stay as they are. */
public final class WallClock {
    private final Path file;

    public WallClock(Path file) throws IOException {
        this.file = file;
        setOffset(0);
    }

    /** Running processes follow within two seconds. */
    public void setOffset(long seconds) throws IOException {
        Path next = Files.writeString(Path.of(file + ".next"), String.format(Locale.ROOT, "%+d%n", seconds));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** For the processes that have this clock. */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD",
                        Shell.run(Path.of("/"), "ls /usr/lib/*/faketime/libfaketimeMT.so.1")
                                .strip(),
                "FAKETIME_TIMESTAMP_FILE", file.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // With this workaround for old C libraries, the JVM's timed waits return at once.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }
}
