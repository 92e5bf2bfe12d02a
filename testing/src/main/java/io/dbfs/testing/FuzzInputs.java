package io.dbfs.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stored inputs of a fuzz target, in {@code src/test/resources/fuzz/CLASS} of its module. {@code scripts/system-tests/fuzz} starts from them,
 * and the target's test replays them, so an input that once failed stays a regression test.
 */
public final class FuzzInputs {
    private FuzzInputs() {}

    /** Parses one input, and throws if the parser misbehaves. */
    @FunctionalInterface
    public interface Target {
        void accept(byte[] input) throws IOException;
    }

    /** Passes each stored input of a test class to its target. */
    public static void replay(Class<?> test, Target target) throws IOException {
        List<Path> inputs;
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz", test.getSimpleName()))) {
            inputs = files.sorted().toList();
        }
        for (Path input : inputs) {
            try {
                target.accept(Files.readAllBytes(input));
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("input " + input + ": " + e, e);
            }
        }
    }
}
