package io.dbfs.rpc.wire;

import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Distinguishes a failed host from a slow process. When an exchange has waited for long, this opens a connection to the peer's
 * port: the kernel of a running host accepts or refuses at once, however slow its disks and processes are; a host without power
 * or network does not answer. Timeouts alone cannot distinguish the two, and slow disks make them long. Thread-safe.
 */
final class HostProbe {
    static final Duration PROBE_AFTER = Duration.ofSeconds(1);
    /** Two attempts: the kernel retries after a second. */
    private static final int ANSWER_MILLIS = 2_000;

    private static final int THREADS_MAX = 16;
    private static final int PEERS_MAX = 1_000;

    private final long probeAfterNanos;
    private final int answerMillis;
    private final Executor threads;
    private final Map<InetSocketAddress, Probe> probes = new HashMap<>();

    private enum Answer {
        AWAITED,
        GIVEN,
        NONE
    }

    private record Probe(long atNanos, Answer answer) {}

    HostProbe() {
        this(PROBE_AFTER, ANSWER_MILLIS, threads());
    }

    /**
     * @param probeAfter how long an exchange has to wait before its peer's host is probed, and the interval of further probes
     * @param answerMillis how long the host may take to answer
     */
    HostProbe(Duration probeAfter, int answerMillis, Executor threads) {
        this.probeAfterNanos = probeAfter.toNanos();
        this.answerMillis = answerMillis;
        this.threads = threads;
    }

    private static Executor threads() {
        // If all threads are busy, the next check, a fifth of a second later, probes again.
        return new ThreadPoolExecutor(
                0,
                THREADS_MAX,
                1,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("wire-ask"),
                (task, pool) -> ((ProbeTask) task).drop());
    }

    /** Whether a probe that was sent since the exchange has waited for long got no answer. Does not block. */
    synchronized boolean isUnreachable(InetSocketAddress peer, long waitingSinceNanos, long nowNanos) {
        long probeFrom = waitingSinceNanos + probeAfterNanos;
        if (nowNanos - probeFrom < 0) {
            return false;
        }
        Probe last = probes.get(peer);
        if (last == null) {
            probe(peer, nowNanos);
            return false;
        }
        return switch (last.answer()) {
            case AWAITED -> false;
            case GIVEN -> {
                if (nowNanos - last.atNanos() >= probeAfterNanos) {
                    probe(peer, nowNanos);
                }
                yield false;
            }
            case NONE -> {
                boolean unreachable = last.atNanos() - probeFrom >= 0;
                if (!unreachable) {
                    probe(peer, nowNanos);
                }
                yield unreachable;
            }
        };
    }

    private void probe(InetSocketAddress peer, long nowNanos) {
        if (probes.size() >= PEERS_MAX) {
            probes.values().removeIf(probe -> probe.answer() != Answer.AWAITED);
        }
        probes.put(peer, new Probe(nowNanos, Answer.AWAITED));
        boolean submitted = false;
        try {
            threads.execute(new ProbeTask(peer, nowNanos));
            submitted = true;
        } finally {
            if (!submitted) {
                // No thread was available; the probe must not stay pending.
                probes.remove(peer);
            }
        }
    }

    private final class ProbeTask implements Runnable {
        private final InetSocketAddress peer;
        private final long atNanos;

        ProbeTask(InetSocketAddress peer, long atNanos) {
            this.peer = peer;
            this.atNanos = atNanos;
        }

        @Override
        public void run() {
            boolean answered = true;
            try {
                answered = answers();
            } finally {
                synchronized (HostProbe.this) {
                    probes.put(peer, new Probe(atNanos, answered ? Answer.GIVEN : Answer.NONE));
                }
            }
            if (!answered) {
                DeadlineMonitor.LOG.warn("the host of {} did not respond within {} ms", peer, answerMillis);
            }
        }

        private boolean answers() {
            try (Socket socket = new Socket()) {
                socket.connect(peer, answerMillis);
                return true;
            } catch (SocketTimeoutException | NoRouteToHostException e) {
                return false;
            } catch (IOException e) {
                // A refusal is an answer; a local error says nothing about the host.
                DeadlineMonitor.LOG.debug("probe of {}: {}", peer, e.toString());
                return true;
            }
        }

        void drop() {
            synchronized (HostProbe.this) {
                probes.remove(peer);
            }
        }
    }
}
