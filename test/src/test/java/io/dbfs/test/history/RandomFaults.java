package io.dbfs.test.history;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Kills, stops and pauses the servers of a deployment for some time, and leaves all of them running. Used by one thread. */
final class RandomFaults implements HistoryRecorder.Faults {
    /** Calls that the programs make between two faults. */
    private static final int CALM_CALLS_MAX = 200;

    private static final Duration CALM_MAX = Duration.ofMinutes(3);
    private static final int FAULT_MILLIS_MAX = 4_000;

    private final Deployment deployment;
    private final SplittableRandom random;
    private final Duration duration;

    RandomFaults(Deployment deployment, long seed, Duration duration) {
        this.deployment = deployment;
        this.random = new SplittableRandom(seed);
        this.duration = duration;
    }

    @Override
    public void make(IntSupplier calls) {
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            int next = calls.getAsInt() + 1 + random.nextInt(CALM_CALLS_MAX);
            Await.until("programs go on after a fault", CALM_MAX, () -> calls.getAsInt() >= next);
            List<ServerProcess> servers = deployment.servers();
            ServerProcess server = servers.get(random.nextInt(servers.size()));
            int fault = random.nextInt(9);
            if (fault < 4) {
                server.close();
                pass();
                server.start();
            } else if (fault < 6) {
                server.stop();
                server.start();
            } else if (fault < 8) {
                server.pause();
                pass();
                server.resume();
            } else {
                servers.forEach(ServerProcess::close);
                servers.forEach(ServerProcess::start);
            }
        }
        deployment.restart();
    }

    private void pass() {
        Await.timePassesUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(random.nextInt(FAULT_MILLIS_MAX)));
    }
}
