package io.dbfs.test.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Readers that run long after each reply, because they have the lowest priority on a busy CPU. */
@Tag("long")
@ExtendWith(Pair.Resolver.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class StarvedReadersTest {
    /** The files are opened before their first change, so they are read through the page cache on every kernel. */
    private static final String PROGRAM = """
            import multiprocessing, os, random, sys, time
            here, there = sys.argv[1:]
            end = time.monotonic() + 25
            cpu = {min(os.sched_getaffinity(0))}

            def spin():
                os.sched_setaffinity(0, cpu)
                while time.monotonic() < end:
                    pass

            def rewrite(fd):
                pace = random.Random(fd)
                while time.monotonic() < end:
                    os.pwrite(fd, b'x' * 20000, 0)
                    os.fsync(fd)
                    time.sleep(pace.uniform(0, 0.3))
                    os.ftruncate(fd, 0)
                    time.sleep(pace.uniform(0, 0.3))

            def read(fd):
                os.sched_setaffinity(0, cpu)
                os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
                while time.monotonic() < end:
                    assert 0 not in os.pread(fd, 30000, 0), 'a read has returned zeros'

            work = [(spin, ())] * 6
            for name in range(12):
                work.append((rewrite, (os.open(f'{here}/{name}', os.O_WRONLY | os.O_CREAT),)))
                work.append((read, (os.open(f'{there}/{name}', os.O_RDONLY),)))
            processes = [multiprocessing.get_context('fork').Process(target=task, args=args) for task, args in work]
            for process in processes:
                process.start()
            for process in processes:
                process.join()
            sys.exit(any(process.exitcode for process in processes))
            """;

    @Test
    void aFileThatAnotherMountTruncatesIsNeverReadAsZeros(Pair pair) {
        Shell.Result result = Shell.tryRun(
                Path.of("/"),
                Duration.ofMinutes(3),
                "python3 - '" + pair.here().directory() + "' '" + pair.there().directory() + "' <<'END'\n" + PROGRAM
                        + "END\n");
        assertEquals(0, result.status(), result.output());
    }
}
