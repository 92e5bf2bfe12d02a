package io.dbfs.test.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.raft.log.LogRecord;
import io.dbfs.raft.log.SegmentLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogPowerLossTest {
    private static final String LOG = "raft/log";

    @TempDir
    Path directory;

    /** The first index of a log, and the terms of its entries by index. */
    private record Entries(long first, Map<Long, Long> terms) {}

    @Test
    void appendsAndTruncationsSurvive() throws IOException {
        try (PowerCuts<Entries> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(new Entries(1, Map.of()));
            // Each restart begins a new segment.
            for (int term = 1; term <= 3; term++) {
                try (SegmentLog log = open(cuts.root())) {
                    append(log, term);
                    cuts.acknowledge(read(log));
                }
            }
            try (SegmentLog log = open(cuts.root())) {
                long term = 4;
                // The first cut removes a whole segment, and the second one also shortens a segment.
                for (long lastKept : List.of(6L, 5L)) {
                    log.truncateSuffix(lastKept);
                    cuts.acknowledge(read(log));
                    append(log, term++);
                    cuts.acknowledge(read(log));
                }
                log.truncatePrefix(7);
                cuts.acknowledge(read(log));
                for (long next : List.of(100L, 50L)) {
                    log.reset(next);
                    cuts.acknowledge(read(log));
                    append(log, term++);
                    cuts.acknowledge(read(log));
                }
            }
            cuts.verify(LogPowerLossTest::check);
        }
    }

    private static void check(Path image, Entries acknowledged, Entries next) throws IOException {
        try (SegmentLog log = open(image)) {
            Map<Long, Long> found = read(log).terms();
            acknowledged.terms().forEach((index, term) -> {
                if (next.terms().containsKey(index)) {
                    assertEquals(term, found.get(index), "the term of entry " + index);
                }
            });
            found.forEach((index, term) -> assertTrue(
                    index < acknowledged.first()
                            || term.equals(acknowledged.terms().get(index))
                            || term.equals(next.terms().get(index)),
                    "the truncated entry " + index + " has reappeared"));
        }
    }

    private static SegmentLog open(Path root) throws IOException {
        return SegmentLog.open(root.resolve(LOG), Runnable::run, record -> {});
    }

    private static void append(SegmentLog log, long term) throws IOException {
        log.append(LongStream.rangeClosed(log.last() + 1, log.last() + 3)
                .mapToObj(index -> record(index, term))
                .toList());
    }

    private static LogRecord record(long index, long term) {
        return new LogRecord(index, term, 1, UTF_8.encode((index + "/" + term).repeat(1000)));
    }

    private static Entries read(SegmentLog log) throws IOException {
        Map<Long, Long> terms = new TreeMap<>();
        for (long index = log.first(); index <= log.last(); index++) {
            LogRecord found = log.read(index).orElseThrow();
            assertEquals(record(index, found.term()), found);
            terms.put(index, found.term());
        }
        return new Entries(log.first(), terms);
    }
}
