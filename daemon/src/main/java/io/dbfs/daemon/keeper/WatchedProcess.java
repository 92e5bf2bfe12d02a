package io.dbfs.daemon.keeper;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Finds out when a daemon can no longer use its mount. The daemon need not be a child of this process. Used by one thread. */
final class WatchedProcess {
    /** Other uninterruptible waits of a dying process, such as for a disk, are usually shorter than this. */
    private static final long STUCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The positions of two fields in proc_pid_stat(5), counted from the one after the name. */
    private static final int STATE = 0;

    private static final int START_TIME = 19;

    private final ProcessHandle process;
    private final LongSupplier nanoTime;
    private OptionalLong deadlineNanos = OptionalLong.empty();
    private OptionalLong stuckSinceNanos = OptionalLong.empty();
    private boolean overdue;

    WatchedProcess(ProcessHandle process, LongSupplier nanoTime) {
        this.process = process;
        this.nanoTime = nanoTime;
    }

    /** Returns the process with this {@link #identity}, if it still exists. */
    static Optional<WatchedProcess> find(String identity, LongSupplier nanoTime) {
        return Optional.of(identity)
                .filter(text -> !text.isEmpty())
                .flatMap(text -> ProcessHandle.of(Long.parseLong(text.substring(0, text.indexOf(':')))))
                .map(process -> new WatchedProcess(process, nanoTime))
                .filter(process -> process.identity().equals(identity));
    }

    /** The pid and, because that is reused, the start time in clock ticks since the boot. */
    String identity() {
        return process.pid() + ":" + field(directory(), START_TIME);
    }

    /** Sends SIGTERM. */
    void stop() {
        process.destroy();
    }

    /** Sends SIGKILL. */
    void kill() {
        process.destroyForcibly();
    }

    /** Kills it unless it exits within this time. */
    void limit(Duration time) {
        deadlineNanos = OptionalLong.of(nanoTime.getAsLong() + time.toNanos());
    }

    void cancelLimit() {
        deadlineNanos = OptionalLong.empty();
    }

    /** Whether it was killed because of its {@link #limit}. */
    boolean wasOverdue() {
        return overdue;
    }

    /** Whether its main thread has exited, and the others are blocked. No exit will be signalled in that case. */
    boolean seemsStuck() {
        return stuckSinceNanos.isPresent();
    }

    /**
     * Enforces the deadline, and returns whether the daemon can neither write its memory nor read a request any more.
     *
     * <p>That may be before it has exited. A thread that invalidates the kernel's cache waits uninterruptibly for the replies that only
     * the successor can give. It never returns to the daemon's code, because the main thread has exited.
     */
    boolean hasEnded() {
        long now = nanoTime.getAsLong();
        if (deadlineNanos.isPresent() && now - deadlineNanos.getAsLong() >= 0) {
            cancelLimit();
            overdue = true;
            kill();
        }
        String states = statesOfRemainingThreads();
        stuckSinceNanos = states.matches("D+") ? OptionalLong.of(stuckSinceNanos.orElse(now)) : OptionalLong.empty();
        return states.isEmpty() || now - stuckSinceNanos.orElse(now) >= STUCK_NANOS;
    }

    /** Returns a letter for each thread that has not exited, or only "R" while the main thread is among them. */
    private String statesOfRemainingThreads() {
        if (!process.isAlive()) {
            return "";
        }
        if (!field(directory(), STATE).equals("Z")) {
            return "R";
        }
        StringBuilder states = new StringBuilder();
        for (File thread : Objects.requireNonNullElse(new File(directory(), "task").listFiles(), new File[0])) {
            states.append(field(thread, STATE));
        }
        return states.toString().replace("Z", "").replace("X", "");
    }

    private File directory() {
        return new File("/proc/" + process.pid());
    }

    /** Returns a field of a process or thread, or an empty string if that is gone. */
    private static String field(File directory, int index) {
        try (InputStream in = new FileInputStream(new File(directory, "stat"))) {
            String stat = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            // The name may contain any characters.
            return stat.isEmpty()
                    ? ""
                    : stat.substring(stat.lastIndexOf(')') + 2).split(" ", index + 2)[index];
        } catch (IOException gone) {
            return "";
        }
    }
}
