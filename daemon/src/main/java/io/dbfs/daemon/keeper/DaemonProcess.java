package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.natives.ReadableFile;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One daemon, as its keeper sees it. Used by the keeper's thread. */
final class DaemonProcess {
    /** The exit status of a process that SIGKILL has ended. */
    private static final int KILLED = 137;

    /** Other uninterruptible waits of a dying process, such as for a disk, are usually shorter than this. */
    private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How far a daemon has come. */
    enum Stage {
        STARTING,
        /** It waits for its predecessor to exit. */
        READY,
        TAKING_OVER,
        SERVING
    }

    private final Process process;
    private final DaemonCommand command;
    private final LongSupplier nanoTime;
    private Stage stage = Stage.STARTING;
    private @Nullable KeeperSocket socket;
    private String failure = "";
    private OptionalLong deadlineNanos = OptionalLong.empty();
    private OptionalLong stuckSinceNanos = OptionalLong.empty();

    DaemonProcess(Process process, DaemonCommand command, LongSupplier nanoTime) {
        this.process = process;
        this.command = command;
        this.nanoTime = nanoTime;
    }

    long pid() {
        return process.pid();
    }

    DaemonCommand command() {
        return command;
    }

    Stage stage() {
        return stage;
    }

    /** Advances the daemon, which cancels its deadline. */
    void reach(Stage next) {
        stage = next;
        deadlineNanos = OptionalLong.empty();
    }

    void connected(KeeperSocket connection) {
        socket = connection;
    }

    boolean uses(KeeperSocket connection) {
        return connection.equals(socket);
    }

    void tell(Verb verb, @Nullable ReadableFile file, String... arguments) {
        if (socket != null) {
            socket.offer(verb, file, arguments);
        }
    }

    void failed(String reason) {
        failure = reason;
    }

    /** Describes why it has exited. */
    String failure(int status) {
        return failure.isEmpty() ? "it exited with status " + status + "; see the mount's log" : failure;
    }

    /** Sends SIGTERM. */
    void stop() {
        process.toHandle().destroy();
    }

    /** Sends SIGKILL. */
    void kill() {
        process.toHandle().destroyForcibly();
    }

    /** Kills it unless it exits or advances within this time. */
    void limit(Duration time) {
        deadlineNanos = OptionalLong.of(nanoTime.getAsLong() + time.toNanos());
    }

    /** Whether {@link #exitStatus} is about to change, although no exit will be signalled. */
    boolean seemsStuck() {
        return stuckSinceNanos.isPresent();
    }

    /**
     * Enforces the deadline, and returns the exit status once the daemon can neither write its memory nor read a request any more.
     *
     * <p>That may be before it has exited. A thread that invalidates the kernel's cache waits uninterruptibly for the replies that only
     * the successor can give. It never returns to the daemon's code, because the main thread has exited.
     */
    OptionalInt exitStatus() {
        if (!process.isAlive()) {
            return OptionalInt.of(process.exitValue());
        }
        long now = nanoTime.getAsLong();
        if (deadlineNanos.isPresent() && now - deadlineNanos.getAsLong() >= 0) {
            deadlineNanos = OptionalLong.empty();
            failed("it did not respond in time, and was killed");
            kill();
        }
        stuckSinceNanos = hasOnlyBlockedThreads() ? OptionalLong.of(stuckSinceNanos.orElse(now)) : OptionalLong.empty();
        return now - stuckSinceNanos.orElse(now) >= STUCK_NANOS ? OptionalInt.of(KILLED) : OptionalInt.empty();
    }

    private boolean hasOnlyBlockedThreads() {
        File directory = new File("/proc/" + pid());
        File[] threads = state(directory) == 'Z' ? new File(directory, "task").listFiles() : null;
        if (threads == null) {
            return false;
        }
        boolean blocked = false;
        for (File thread : threads) {
            char state = state(thread);
            if (state != 'Z' && state != 'X' && state != 'D') {
                return false;
            }
            blocked |= state == 'D';
        }
        return blocked;
    }

    /** The state of a process or thread as in proc_pid_stat(5). */
    private static char state(File directory) {
        try (InputStream in = new FileInputStream(new File(directory, "stat"))) {
            String stat = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            // The state follows the name, which may contain any characters.
            return stat.isEmpty() ? 'X' : stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException exited) {
            return 'X';
        }
    }
}
