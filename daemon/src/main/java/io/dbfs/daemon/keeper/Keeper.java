package io.dbfs.daemon.keeper;

import io.dbfs.common.TimeSource;
import io.dbfs.daemon.keeper.DaemonProcess.Stage;
import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.natives.UnixListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the daemons of one mount, one after the other, and holds the mount's kernel connection and shared memory in between. It knows
 * nothing of their contents, so that it has no reason to fail or to be upgraded. It exits with the status of its last daemon.
 *
 * <p>A reload is a takeover with a successor that has started in advance. The old daemon is not disturbed until the successor is ready.
 *
 * <p>All state belongs to the thread that calls {@link #run}; other threads post events.
 */
public final class Keeper {
    /** The name of the keeper's socket. It begins with {@link #socketPrefix}. */
    public static final String SOCKET_VARIABLE = "DBFS_KEEPER";

    /** Set for every daemon but the first. */
    public static final String SUCCESSOR_VARIABLE = "DBFS_SUCCESSOR";

    /** The mount is given up after this many successors in a row have failed to start. */
    static final int FAILED_STARTS_MAX = 5;

    /** The mount was unmounted, or the daemon got SIGHUP, SIGINT or SIGTERM. */
    private static final Set<Integer> ORDERLY_EXITS = Set.of(0, 129, 130, 143);

    /** The daemon has reported why it cannot mount. */
    private static final Set<Integer> REFUSALS = Set.of(1, 2, 3);

    /** A daemon without a mount in custody counts as started once it has run for this long. */
    private static final long STABLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    /** A successor is waiting, and flushes the rest. */
    private static final Duration RELOAD_FLUSH = Duration.ofSeconds(1);

    /** There may be no successor, for example because the host is shutting down. */
    private static final Duration LAST_FLUSH = Duration.ofSeconds(30);

    private static final long POLL_MILLIS = 250;
    private static final long URGENT_POLL_MILLIS = 20;

    private final String socket;
    private final TimeSource time;
    private final Duration backoff;
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final Custody custody = new Custody();
    private final HostKeeperLink host;

    /** The command of the last daemon that started successfully. */
    private DaemonCommand command;

    private DaemonProcess current;

    /** The successor of a reload, until it is ready. */
    private @Nullable DaemonProcess standby;

    /** The predecessor of a reload, until it has exited. */
    private @Nullable WatchedProcess retiring;

    /** The command that waits for the result of a reload. */
    private @Nullable KeeperSocket reloader;

    private long startedNanos;
    private int failedStarts;
    private RestartCounts counts;
    private boolean hasServed;
    private boolean stopping;
    private boolean leaving;
    private OptionalInt exitStatus = OptionalInt.empty();

    /**
     * Starts the first daemon.
     *
     * @param backoff how much longer it waits after each failed start
     */
    Keeper(DaemonCommand command, TimeSource time, Duration backoff) throws IOException {
        this.command = command;
        this.time = time;
        this.backoff = backoff;
        // The name must be hard to guess, or another user could take it first.
        this.socket = socketPrefix(ProcessHandle.current().pid())
                + Files.readString(Path.of("/proc/sys/kernel/random/uuid")).strip();
        KeeperListener.start(UnixListener.bind(socket), (peer, message) -> events.add(() -> received(peer, message)));
        this.host = new HostKeeperLink(
                command.hostKeeper(), custody, message -> events.add(() -> receivedFromHost(message)));
        this.counts = host.join();
        this.current = start(command, /* isFirst= */ true);
    }

    public static String socketPrefix(long keeperPid) {
        return "dbfs-keeper-" + keeperPid + "-";
    }

    /** The keeper has no logging library, which would double its memory. */
    static void report(String message) {
        System.err.println("dbfs: " + message);
    }

    /** Asks the daemon to unmount and exit, or only to flush and exit if a host keeper holds the mount. Thread-safe. */
    void stop() {
        events.add(() -> stop(!host.holdsMount()));
    }

    private void stop(boolean unmounts) {
        stopping = true;
        if (!unmounts) {
            leave(LAST_FLUSH);
        } else if (current.stage() == Stage.SERVING || !(hasServed && custody.hasMount())) {
            // A successor must first take over, or nothing would write back and unmount.
            current.watched().stop();
        }
    }

    /** Returns the exit status when the mount has ended. */
    int run() throws IOException, InterruptedException {
        while (exitStatus.isEmpty()) {
            boolean urgent = retiring != null || current.watched().seemsStuck();
            for (Runnable event = events.poll(urgent ? URGENT_POLL_MILLIS : POLL_MILLIS, TimeUnit.MILLISECONDS);
                    event != null;
                    event = events.poll()) {
                event.run();
            }
            if (exitStatus.isEmpty()) {
                check();
            }
        }
        return exitStatus.getAsInt();
    }

    private DaemonProcess start(DaemonCommand with, boolean isFirst) throws IOException {
        Process process = with.start(socket, isFirst, custody.mountPoint());
        CompletableFuture<?> _ = process.onExit().thenRun(() -> events.add(() -> {}));
        DaemonProcess daemon = new DaemonProcess(process, with, time.monotonic());
        if (custody.hasMount()) {
            daemon.watched().limit(READY_TIMEOUT);
        }
        startedNanos = time.monotonicNanos();
        return daemon;
    }

    private void received(KeeperSocket peer, Message message) {
        DaemonProcess daemon = standby != null && isFrom(standby, peer, message)
                ? standby
                : isFrom(current, peer, message) ? current : null;
        if (message.verb() == Verb.RELOAD) {
            reload(peer, command.with(message.argument(0), message.argument(1)));
        } else if (message.verb() == Verb.UNMOUNT) {
            stop(/* unmounts= */ true);
        } else if (daemon != null) {
            received(daemon, peer, message);
        } else if (message.verb() == Verb.HELLO) {
            peer.close();
        }
    }

    private static boolean isFrom(DaemonProcess daemon, KeeperSocket peer, Message message) {
        return message.verb() == Verb.HELLO
                ? message.argument(0).equals(Long.toString(daemon.pid()))
                : daemon.uses(peer);
    }

    private void received(DaemonProcess daemon, KeeperSocket peer, Message message) {
        switch (message.verb()) {
            case HELLO -> welcome(daemon, peer);
            case READY -> ready(daemon);
            case KEEP_MEMORY -> custody.keep(message);
            case KEEP_MOUNT -> {
                custody.keep(message);
                host.mounted(daemon.watched());
            }
            case SERVING -> serving();
            case FAILED -> daemon.failed(message.argument(0));
            case CLOSED -> {
                // Its exit is noticed by other means.
            }
            default -> report("the keeper ignores a message of a later release");
        }
    }

    private void receivedFromHost(Message message) {
        switch (message.verb()) {
            case TAKE_OVER -> {
                host.granted();
                // A daemon may outlive its keeper.
                retiring = WatchedProcess.find(message.argument(0), time.monotonic())
                        .orElse(null);
                if (retiring != null) {
                    retiring.kill();
                }
            }
            case RETIRE -> leave(RELOAD_FLUSH);
            case FAILED -> host.refused(message.argument(0));
            case CLOSED -> {
                host.closed();
                if (!host.owns()) {
                    current.watched().kill();
                    exitStatus = OptionalInt.of(leaving ? 0 : 1);
                }
            }
            default -> report("the keeper ignores a message of a later release");
        }
    }

    /** Stops the daemon, and leaves the mount to the keeper of another container. */
    private void leave(Duration flush) {
        leaving = true;
        cancelReload("the mount is being handed to another container");
        if (current.stage() == Stage.SERVING) {
            current.retire(flush);
        } else {
            current.watched().kill();
        }
    }

    private void welcome(DaemonProcess daemon, KeeperSocket peer) {
        boolean isStandby = daemon.equals(standby);
        daemon.connected(peer);
        daemon.send(
                Verb.WELCOME,
                custody.hasMount() ? custody.memory() : null,
                (isStandby ? counts.reloaded() : counts)
                        .after(custody.mountPoint(), Boolean.toString(isStandby || host.replacesOwner())));
    }

    private void reload(KeeperSocket peer, DaemonCommand next) {
        try {
            if (reloader != null || stopping || leaving || current.stage() != Stage.SERVING) {
                peer.offer(Verb.FAILED, null, "its daemon is starting, stopping or being reloaded; try again later");
            } else if (!custody.hasMount()) {
                peer.offer(
                        Verb.FAILED,
                        null,
                        "the adapter fuse=jnr cannot hand a mount over; unmount it and mount it again");
            } else {
                standby = start(next, /* isFirst= */ false);
                reloader = peer;
            }
        } catch (IOException e) {
            peer.offer(
                    Verb.FAILED, null, "the new daemon cannot be started, so the old one continues: " + e.getMessage());
        }
    }

    private void ready(DaemonProcess daemon) {
        if (daemon.equals(standby)) {
            if (stopping) {
                cancelReload("the mount is stopping");
                return;
            }
            current.retire(RELOAD_FLUSH);
            retiring = current.watched();
            current = daemon;
            standby = null;
            counts = counts.reloaded();
        }
        daemon.reach(Stage.READY);
        host.claim(time.monotonicNanos());
    }

    private void serving() {
        current.reach(Stage.SERVING);
        command = current.command();
        hasServed = true;
        if (custody.hasMount()) {
            failedStarts = 0;
        }
        host.serving(counts);
        answerReloader(Verb.SERVING, Long.toString(current.pid()));
        if (stopping && !leaving) {
            current.watched().stop();
        }
    }

    private void answerReloader(Verb verb, String argument) {
        if (reloader != null) {
            reloader.offer(verb, null, argument);
            reloader = null;
        }
    }

    private void cancelReload(String reason) {
        if (standby != null) {
            standby.watched().kill();
            standby = null;
        }
        answerReloader(Verb.FAILED, reason);
    }

    /** Reacts to the daemons that have exited. */
    private void check() throws IOException, InterruptedException {
        if (standby != null) {
            DaemonProcess failed = standby;
            failed.exitStatus()
                    .ifPresent(status -> cancelReload(
                            "the new daemon has failed, so the old one continues: " + failed.failure(status)));
        }
        if (retiring != null && retiring.hasEnded()) {
            retiring = null;
        }
        host.reconnect();
        OptionalInt status = current.exitStatus();
        if (status.isPresent() && leaving) {
            left();
        } else if (status.isPresent()) {
            exited(status.getAsInt());
        } else if (host.isHandoverOverdue(time.monotonicNanos())) {
            report(custody.mountPoint() + ": not taken over, because the host keeper or the previous keeper is not"
                    + " responding; resume its process or container, and try again. The previous daemon may exit when it"
                    + " resumes, and programs then wait until dbfs mount --host-keeper runs again");
            current.watched().kill();
            exitStatus = OptionalInt.of(1);
        } else if (current.stage() == Stage.READY && retiring == null && host.owns()) {
            host.announce(current.watched());
            current.reach(Stage.TAKING_OVER);
            current.send(Verb.TAKE_OVER, custody.connection());
        }
    }

    /** The keeper stays until it is stopped or the host keeper dismisses it. */
    private void left() throws IOException {
        if (host.holdsMount()) {
            host.retired();
            report("the mount is left to the host keeper");
        }
        if (host.owns()) {
            // The host keeper has exited during the handover.
            leaving = false;
            current = start(command, /* isFirst= */ false);
        } else if (stopping) {
            exitStatus = OptionalInt.of(0);
        }
    }

    private void exited(int status) throws IOException, InterruptedException {
        cancelReload("a daemon has exited during the reload: " + current.failure(status));
        if (ORDERLY_EXITS.contains(status)) {
            host.release();
        }
        if (ORDERLY_EXITS.contains(status) || (!hasServed && REFUSALS.contains(status)) || !canRestart()) {
            exitStatus = OptionalInt.of(status);
            return;
        }
        counts = counts.crashed(time.epochNanos());
        boolean hasStarted = current.stage() == Stage.SERVING
                && (custody.hasMount() || time.monotonicNanos() - startedNanos >= STABLE_NANOS);
        failedStarts = hasStarted ? 0 : failedStarts + 1;
        if (failedStarts >= FAILED_STARTS_MAX && custody.hasMount()) {
            report("the mount's daemon has failed to start " + failedStarts
                    + " times in a row, so programs get errors now; see its log");
            host.release();
            custody.abandon();
        }
        if (!canRestart() || failedStarts >= 2 * FAILED_STARTS_MAX) {
            report("the mount's daemon is not restarted any more");
            exitStatus = OptionalInt.of(1);
            return;
        }
        report("the mount's daemon has died with status " + status + " and is restarted");
        TimeUnit.NANOSECONDS.sleep(
                backoff.multipliedBy(Math.max(0, failedStarts - 1)).toNanos());
        try {
            current = start(command, /* isFirst= */ false);
        } catch (IOException e) {
            // The next check finds the old daemon again, and counts a failed start.
            report("the mount's daemon cannot be started: " + e.getMessage());
            current.reach(Stage.STARTING);
        }
    }

    private boolean canRestart() {
        return host.owns() && (custody.hasMount() || (command.remounts() && !stopping));
    }
}
