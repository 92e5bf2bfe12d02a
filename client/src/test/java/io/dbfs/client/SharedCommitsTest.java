package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.testing.Await;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs that sync one file at the same time. */
final class SharedCommitsTest {
    private static final int PROGRAMS = 4;
    private static final int PAGE = 4096;

    @Test
    void theyShareCommits() throws Exception {
        HeldCalls commits = new HeldCalls("Contents/Execute");
        try (TestSystem system = new TestSystem()) {
            TestMount mount = system.patientMount(commits);
            Fd file = mount.create("file");
            mount.write(file, 0, new byte[PROGRAMS * PAGE]);
            mount.fsync(file);
            int before = commits.count();
            commits.hold();
            List<Thread> programs = new ArrayList<>();
            programs.add(program(mount, file, 0));
            Await.until("the first one commits", commits::areWaiting);
            for (int number = 1; number < PROGRAMS; number++) {
                programs.add(program(mount, file, number));
            }
            Await.until(
                    "the others wait",
                    () -> programs.stream()
                            .allMatch(program -> program.getState() == Thread.State.TIMED_WAITING
                                    || program.getState() == Thread.State.WAITING));
            commits.release();
            Await.until("all have synced", () -> programs.stream().noneMatch(Thread::isAlive));
            assertEquals(2, commits.count() - before);
            for (int number = 0; number < PROGRAMS; number++) {
                assertEquals(number + 1, mount.read(file, (long) number * PAGE, 1)[0]);
            }
            mount.close(file);
        }
    }

    /** Writes its page and syncs the file. */
    private static Thread program(TestMount mount, Fd file, int number) {
        Thread program = new Thread(
                () -> {
                    byte[] page = new byte[PAGE];
                    page[0] = (byte) (number + 1);
                    mount.write(file, (long) number * PAGE, page);
                    mount.fsync(file);
                },
                "program-" + number);
        program.start();
        return program;
    }
}
