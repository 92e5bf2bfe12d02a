package io.dbfs.test.disk;

import io.dbfs.common.FileTrees;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks the states that a power loss at each fsync of a workload would leave on a strict disk. The workload runs once below
 * {@link #root}, and reports each result with {@link #acknowledge}. Used by one thread.
 *
 * @param <S> an immutable description of what must survive
 */
public final class PowerCuts<S> implements AutoCloseable {
    private static final String DISK = "disk";

    private final Path root;
    private final MemoryDisks disks;
    /** The acknowledged states, by the number of the first image that must contain them. */
    private final NavigableMap<Integer, S> states = new TreeMap<>();

    /** Checks one image, and may modify it. */
    public interface Check<S> {
        /**
         * Fails if the image does not open or lacks acknowledged data.
         *
         * @param image takes the place of {@link #root}
         * @param acknowledged the last state that was acknowledged before the power loss
         * @param next the state that the workload was about to reach
         */
        void check(Path image, S acknowledged, S next) throws Exception;
    }

    /** Mounts an empty disk below a directory. Recording starts with the first {@link #acknowledge}. */
    public PowerCuts(Path directory) throws IOException {
        this.root = directory.resolve(DISK);
        this.disks = MemoryDisks.mount(directory, Seeds.ofRun(), List.of(DISK), NameDurability.STRICT);
    }

    public Path root() {
        return root;
    }

    /** Declares that a state must survive from now on. */
    public void acknowledge(S state) {
        states.put(disks.recordImages(DISK), state);
    }

    /** Runs an action while every fsync fails, which leaves its changes visible but not durable, as a killed process does. */
    public void whileBroken(Runnable action) {
        disks.become(DiskState.BROKEN, DISK);
        try {
            action.run();
        } finally {
            disks.become(DiskState.GOOD, DISK);
        }
    }

    /** Checks all images. The workload must have ended. */
    public void verify(Check<S> check) throws IOException {
        acknowledge(states.lastEntry().getValue());
        Path images = ImageRecorder.directoryFor(root);
        for (int number = 0; number < states.lastKey(); number++) {
            Path image = images.resolve(Integer.toString(number));
            S acknowledged = Objects.requireNonNull(states.floorEntry(number)).getValue();
            try {
                check.check(
                        image,
                        acknowledged,
                        Objects.requireNonNull(states.higherEntry(number)).getValue());
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(
                        "image " + number + " of " + states.lastKey() + ", after " + acknowledged + ": " + failure
                                + "\n" + Files.readString(images.resolve(number + ".txt")),
                        failure);
            }
            FileTrees.delete(image);
        }
        System.out.println("checked " + states.lastKey() + " images");
    }

    @Override
    public void close() {
        disks.close();
    }
}
