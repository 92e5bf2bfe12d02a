package io.dbfs.natives;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case runs in a process of its own, because native code is loaded once. */
final class NativeLibrariesTest {
    @ParameterizedTest
    @ValueSource(strings = {"libc", "libisal", "pages"})
    void anInterruptedThreadCanMakeTheFirstNativeCall(String call, @TempDir Path temporary) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        NativeLibrariesTest.class.getName(),
                        call)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
    }

    public static void main(String[] arguments) {
        Thread.currentThread().interrupt();
        switch (arguments[0]) {
            case "libc" -> assertTrue(ProcessUser.id() >= 0);
            case "libisal" -> assertTrue(GaloisMatrix.isAvailable());
            default -> assertTrue(MemoryPages.BYTES >= 4096);
        }
        assertTrue(Thread.interrupted(), "the interrupt was lost");
    }
}
