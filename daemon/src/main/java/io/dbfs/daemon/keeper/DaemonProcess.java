package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.natives.ReadableFile;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One daemon, as its keeper sees it. Used by the keeper's thread. */
final class DaemonProcess {
    /** The exit status of a process that was killed by SIGKILL. */
    private static final int KILLED = 137;

    /** The time that a retiring daemon has in addition to that for flushing. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

    /** The stages of a daemon's life cycle. */
    enum Stage {
        STARTING,
        /** The daemon is waiting for its predecessor to exit. */
        READY,
        TAKING_OVER,
        SERVING
    }

    private final Process process;
    private final DaemonCommand command;
    private final WatchedProcess watched;
    private Stage stage = Stage.STARTING;
    private @Nullable KeeperSocket socket;
    private String failure = "";

    DaemonProcess(Process process, DaemonCommand command, LongSupplier nanoTime) {
        this.process = process;
        this.command = command;
        this.watched = new WatchedProcess(process.toHandle(), nanoTime);
    }

    long pid() {
        return process.pid();
    }

    DaemonCommand command() {
        return command;
    }

    WatchedProcess watched() {
        return watched;
    }

    Stage stage() {
        return stage;
    }

    /** Advances the daemon, which cancels its deadline. */
    void reach(Stage next) {
        stage = next;
        watched.cancelLimit();
    }

    void connected(KeeperSocket connection) {
        socket = connection;
    }

    boolean uses(KeeperSocket connection) {
        return connection.equals(socket);
    }

    void send(Verb verb, @Nullable ReadableFile file, String... arguments) {
        if (socket != null) {
            socket.offer(verb, file, arguments);
        }
    }

    void failed(String reason) {
        failure = reason;
    }

    /** Describes why it has exited. */
    String failure(int status) {
        if (watched.wasOverdue()) {
            return "it did not respond in time, and was killed";
        }
        return failure.isEmpty() ? "it exited with status " + status + "; see the mount's log" : failure;
    }

    /** Asks a daemon that is serving to flush for at most this time, and to exit without unmounting. */
    void retire(Duration flush) {
        send(Verb.RETIRE, null, Long.toString(flush.toSeconds()));
        watched.limit(flush.plus(EXIT_TIMEOUT));
    }

    /** Returns the exit status once the daemon {@linkplain WatchedProcess#hasEnded has ended}. */
    OptionalInt exitStatus() throws InterruptedException {
        if (!watched.hasEnded()) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(watched.seemsStuck() ? KILLED : process.waitFor());
    }
}
