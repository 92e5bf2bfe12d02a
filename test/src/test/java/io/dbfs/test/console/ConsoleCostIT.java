package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures what five open pages cost a supernode. CPU time depends on the host, so it is printed, not asserted. */
@Tag("browser")
@Timeout(1800)
final class ConsoleCostIT {
    private static final Duration PERIOD = Duration.ofSeconds(30);
    /** The published CPU times are from three rounds. */
    private static final int ROUNDS = Integer.getInteger("dbfs.console.rounds", 1);

    private static final List<String> SAME = Collections.nCopies(5, "status");
    private static final List<String> DIFFERENT = List.of("status", "nodes", "mounts", "tasks", "slow");

    @TempDir
    private Path directory;

    private final List<PageFollower> followers = new ArrayList<>();
    private long pid;

    @Test
    void fiveOpenPagesTakeLessThanTwentyMebibytes() throws Exception {
        try (Deployment system = Deployment.start(directory, 1, 3)) {
            pid = system.leadingSupernode().pid();
            String token = system.token("token", "create", "--role", "admin", "--uses", "5");
            long before = liveHeapBytes();
            logIn(system, token);
            for (int round = 0; round < ROUNDS; round++) {
                measure(List.of());
                measure(SAME);
                measure(DIFFERENT);
            }
            long added = liveHeapBytes() - before;
            System.out.printf("live heap: %d KiB before the first login, %d KiB more now%n", before >> 10, added >> 10);
            assertTrue(added < 20 << 20, added + " bytes");
        }
    }

    private void logIn(Deployment system, String token) throws IOException {
        SSLSocketFactory sockets = new SecurityDirectory(directory.resolve("security"))
                .open(Role.ADMIN)
                .httpServer()
                .orElseThrow()
                .getSocketFactory();
        while (followers.size() < SAME.size()) {
            followers.add(new PageFollower(system.console(), sockets, token));
        }
    }

    private void measure(List<String> pages) throws Exception {
        List<FutureTask<?>> running = new ArrayList<>();
        for (String page : pages) {
            PageFollower follower = followers.get(running.size());
            FutureTask<?> task = new FutureTask<>(() -> {
                follower.follow(page, PERIOD.plusSeconds(SAME.size()));
                return page;
            });
            running.add(task);
            new Thread(task).start();
            // Browsers are not in step, and handshakes belong to opening a page.
            TimeUnit.MILLISECONDS.sleep(900);
        }
        Map<String, Long> before = cpuNanos();
        long begin = System.nanoTime();
        TimeUnit.SECONDS.sleep(PERIOD.toSeconds());
        double elapsed = (double) (System.nanoTime() - begin);
        Map<String, Double> percent = new TreeMap<>();
        cpuNanos()
                .forEach((thread, nanos) -> percent.merge(
                        thread.replaceAll("^\\d+ |[-\\d]+$", ""),
                        100 * (nanos - before.getOrDefault(thread, 0L)) / elapsed,
                        Double::sum));
        System.out.printf(
                "%s: %.2f %% of a core;",
                pages, percent.values().stream().mapToDouble(share -> share).sum());
        percent.values().removeIf(share -> share < 0.01);
        percent.forEach((name, share) -> System.out.printf(" %s %.2f", name, share));
        System.out.println();
        for (FutureTask<?> task : running) {
            task.get();
        }
    }

    /** By id and name of each thread. */
    private Map<String, Long> cpuNanos() {
        Map<String, Long> threads = new TreeMap<>();
        Shell.run(
                        Path.of("/proc/" + pid + "/task"),
                        "for id in *; do read ns _ <$id/schedstat && read name <$id/comm && echo $ns $id $name; done 2>&- || true")
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(fields -> threads.put(fields[1], Long.parseLong(fields[0])));
        return threads;
    }

    /** The serial collector removes all garbage only in every fourth full collection. */
    private long liveHeapBytes() {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        String histograms = (jcmd + " " + pid + " GC.class_histogram;").repeat(4);
        return Shell.run(directory, "(" + histograms + ") | awk '/^Total/ { print $3 }'")
                .lines()
                .mapToLong(Long::parseLong)
                .min()
                .orElseThrow();
    }
}
