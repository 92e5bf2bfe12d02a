package io.dbfs.test.harness;

import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A program that appends to files of a directory and syncs each record, and keeps elsewhere what was acknowledged, and when. */
public final class SyncedWriter implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** Any failed call ends it. */
    private static final String PROGRAM = """
            import os, sys, time
            log, stop, files = sys.argv[1], sys.argv[2], 8
            with open(log, 'w', buffering=1) as acknowledged:
                number = 0
                while not os.path.exists(stop):
                    name = 'synced-%d' % (number % files)
                    with open(name, 'ab') as file:
                        file.write(b'%015d\\n' % number)
                        file.flush()
                        os.fsync(file.fileno())
                    acknowledged.write('%d %s\\n' % (time.monotonic_ns(), name))
                    number += 1
            """;

    private final Path log;
    private final Path stop;
    private final CompletableFuture<String> program;

    private SyncedWriter(Path directory, Path scratch) throws IOException {
        log = scratch.resolve("acknowledged");
        stop = scratch.resolve("stop");
        Path source = Files.writeString(scratch.resolve("writer.py"), PROGRAM);
        program = Concurrently.supply(() -> {
            Shell.Result result =
                    Shell.tryRun(directory, TIMEOUT, "/usr/bin/python3 '" + source + "' '" + log + "' '" + stop + "'");
            return result.status() == 0 ? "" : result.output();
        });
    }

    /**
     * Starts to write.
     *
     * @param scratch an empty directory elsewhere
     */
    public static SyncedWriter start(Path directory, Path scratch) throws IOException {
        SyncedWriter writer = new SyncedWriter(directory, scratch);
        writer.awaitRecords(1);
        return writer;
    }

    /** Waits until this many further records are acknowledged. */
    public void awaitRecords(int count) {
        int before = lines().size();
        Await.until(count + " records are written", Duration.ofMinutes(3), () -> {
            if (program.isDone()) {
                throw new AssertionError("the writer has ended: " + program.join());
            }
            return lines().size() >= before + count;
        });
    }

    /** Acknowledged records. */
    public int records() {
        return lines().size();
    }

    /** The longest time between two acknowledgements from record {@code first} on. */
    public Duration longestPause(int first) {
        List<String> lines = lines();
        long longest = 0;
        for (int i = Math.max(1, first); i < lines.size(); i++) {
            longest = Math.max(longest, nanos(lines.get(i)) - nanos(lines.get(i - 1)));
        }
        return Duration.ofNanos(longest);
    }

    private static long nanos(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    /** Acknowledged records that a directory does not have, in bytes. */
    public long lostBytes(Path directory) throws IOException {
        Map<String, StringBuilder> expected = new HashMap<>();
        List<String> lines = lines();
        for (int i = 0; i < lines.size(); i++) {
            expected.computeIfAbsent(lines.get(i).substring(lines.get(i).indexOf(' ') + 1), name -> new StringBuilder())
                    .append(String.format("%015d%n", i));
        }
        long lost = 0;
        for (Map.Entry<String, StringBuilder> file : expected.entrySet()) {
            String there = Files.readString(directory.resolve(file.getKey()));
            // The last record may be there without having been acknowledged.
            if (!there.startsWith(file.getValue().toString())) {
                lost += Math.max(16, file.getValue().length() - there.length());
            }
        }
        return lost;
    }

    private List<String> lines() {
        try {
            String text = Files.exists(log) ? Files.readString(log) : "";
            // The last line may be half written.
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the program; returns what it printed if a call has failed. */
    public String stop() throws IOException {
        if (!Files.exists(stop)) {
            Files.createFile(stop);
        }
        return program.join();
    }

    @Override
    public void close() throws IOException {
        var _ = stop();
    }
}
