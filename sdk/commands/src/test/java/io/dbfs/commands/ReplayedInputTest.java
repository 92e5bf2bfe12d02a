package io.dbfs.commands;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ReplayedInputTest {
    @Test
    void theLastBytesOfAPipeAreReadAgain() throws IOException {
        byte[] bytes = new byte[10_000];
        new SplittableRandom(1).nextBytes(bytes);
        ReplayedInput input = new ReplayedInput(new ByteArrayInputStream(bytes), 1000);
        try (InputStream first = input.open(0)) {
            assertArrayEquals(Arrays.copyOf(bytes, 5500), first.readNBytes(5500));
        }

        try (InputStream second = input.open(4700)) {
            assertArrayEquals(Arrays.copyOfRange(bytes, 4700, bytes.length), second.readAllBytes());
        }

        assertThrows(IOException.class, () -> input.open(8999));
        assertThrows(IOException.class, () -> input.open(10_001));
    }
}
