package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two mounts use a file in random turns. Whatever call has filled a mount's cache, its next open must show all synced
 * changes. Most steps verify nothing, because a read would itself subscribe to invalidations.
 */
@Timeout(300)
final class CloseToOpenModelTest {
    private static final int FILES = 30;
    private static final int STEPS = 25;

    private static final Lock BYTE = LocksTest.lock(true, 0, 0);

    private final SplittableRandom random = new SplittableRandom(Seeds.ofRun());
    private final List<String> history = new ArrayList<>();
    private byte[] expected = new byte[0];

    private enum Step {
        LOCK,
        OVERWRITE,
        APPEND,
        TRUNCATE,
        SET_TIME,
        OPEN_FOR_WRITING,
        STAT,
        LIST,
        READ
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpenShowsAllSyncedChanges(boolean leases) throws IOException {
        try (TestSystem system = new TestSystem()) {
            List<TestMount> mounts = Stream.generate(() -> leases ? system.leasingMount() : system.patientMount())
                    .limit(2)
                    .toList();
            for (int file = 0; file < FILES; file++) {
                use(mounts, "f" + file);
            }
        }
    }

    private void use(List<TestMount> mounts, String name) {
        history.clear();
        expected = new byte[0];
        List<Fd> handles = List.of(mounts.get(0).create(name), mounts.get(1).open(name, TestMount.READ_WRITE));
        for (int i = 0; i < STEPS; i++) {
            int mount = random.nextInt(mounts.size());
            Step step = Step.values()[random.nextInt(Step.values().length)];
            history.add(mount + " " + step);
            run(step, mounts.get(mount), name, handles.get(mount));
        }
        for (int mount = 0; mount < mounts.size(); mount++) {
            mounts.get(mount).close(handles.get(mount));
            assertArrayEquals(expected, mounts.get(mount).get(name), history::toString);
        }
    }

    private void run(Step step, TestMount mount, String name, Fd fd) {
        switch (step) {
            case LOCK -> {
                mount.fileSystem
                        .lock(LocksTest.owner(fd, 1), BYTE, true)
                        .ask(Caller.ROOT)
                        .join();
                mount.fileSystem.unlock(LocksTest.owner(fd, 1), BYTE);
            }
            case OVERWRITE -> {
                write(mount, fd, random.nextInt(expected.length + 1));
                mount.fsync(fd);
            }
            case APPEND -> {
                Fd appender = mount.open(name, TestMount.WRITE_ONLY | TestMount.APPEND);
                write(mount, appender, expected.length);
                mount.close(appender);
            }
            case TRUNCATE -> {
                expected = Arrays.copyOf(expected, random.nextInt(expected.length + 10));
                mount.truncate(fd, expected.length);
            }
            case OPEN_FOR_WRITING -> mount.close(mount.open(name, TestMount.WRITE_ONLY));
            case SET_TIME -> mount.change(fd, AttributeChange.NONE.withMtime(AttributeChange.TimeChange.NOW));
            case STAT -> mount.stat(fd);
            case LIST -> mount.list();
            case READ -> assertArrayEquals(expected, mount.get(name), history::toString);
        }
    }

    private void write(TestMount mount, Fd fd, int offset) {
        byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 100 : 50_000)];
        random.nextBytes(bytes);
        mount.write(fd, offset, bytes);
        expected = Arrays.copyOf(expected, Math.max(expected.length, offset + bytes.length));
        System.arraycopy(bytes, 0, expected, offset, bytes.length);
    }
}
