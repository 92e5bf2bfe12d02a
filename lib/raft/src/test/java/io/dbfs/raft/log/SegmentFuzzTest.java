package io.dbfs.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.raft.DamagedStorageException;
import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The input is a segment's first index, and then records: a length in one byte, index, term, durable index and content. They get valid
 * checksums, which a fuzzer could not guess. A negative length inserts that many bytes as they are. The segment is reported as damaged,
 * or its records are consecutive and can be read again. */
public final class SegmentFuzzTest {
    private static final long SALT = 7;
    private static final int FIELD_BYTES = 3 * Long.BYTES;

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), SegmentFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length < Long.BYTES) {
            return;
        }
        Path file = Files.createTempFile("segment-fuzz", null);
        try {
            write(file, ByteBuffer.wrap(input));
            read(file);
        } finally {
            Files.delete(file);
        }
    }

    private static void write(Path file, ByteBuffer input) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            out.write(new SegmentHeader(input.getLong(), true, SALT).encode());
            while (input.hasRemaining()) {
                int length = input.get();
                if (length < 0 || input.remaining() < FIELD_BYTES) {
                    out.write(take(input, Math.abs(length)));
                } else {
                    long index = input.getLong();
                    long term = input.getLong();
                    long durable = input.getLong();
                    LogRecord record = new LogRecord(index, term, 0, take(input, length));
                    out.write(RecordFormat.header(SALT, record, durable));
                    out.write(record.bytes());
                }
            }
        }
    }

    private static ByteBuffer take(ByteBuffer input, int length) {
        byte[] bytes = new byte[Math.min(length, input.remaining())];
        input.get(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static void read(Path file) throws IOException {
        List<Long> indexes = new ArrayList<>();
        Segment segment;
        try {
            segment = Segment.open(file, Long.MAX_VALUE, record -> indexes.add(record.index()));
        } catch (DamagedStorageException e) {
            assertTrue(String.valueOf(e.getMessage()).contains(file.toString()), e::toString);
            return;
        }
        try (segment) {
            assertEquals(segment.first() + indexes.size() - 1, segment.last());
            for (int i = 0; i < indexes.size(); i++) {
                assertEquals(segment.first() + i, indexes.get(i));
                assertEquals(indexes.get(i), segment.read(segment.first() + i).index());
            }
        }
    }
}
