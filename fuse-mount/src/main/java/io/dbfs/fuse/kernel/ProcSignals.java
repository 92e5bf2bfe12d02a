package io.dbfs.fuse.kernel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Fatal signals from proc(5). Any signal that terminates a process, including SIGINT from the terminal, appears as a pending
 * SIGKILL in each of its threads (kernel/signal.c, complete_signal), except for those that dump core. After its delivery, it
 * is in the thread's exit status.
 */
final class ProcSignals implements Signals {
    private static final long SIGKILL = maskOf(9);
    /** SIGQUIT, SIGILL, SIGTRAP, SIGABRT, SIGBUS, SIGFPE, SIGSEGV, SIGXCPU, SIGXFSZ and SIGSYS. */
    private static final long CORE_SIGNALS = maskOf(3, 4, 5, 6, 7, 8, 11, 24, 25, 31);

    /** The index of exit_code among the fields of {@code stat} that follow the command's name. */
    private static final int EXIT_CODE_FIELD = 49;

    private static final int WTERMSIG_MASK = 0x7f;

    private final Path proc;

    ProcSignals() {
        this(Path.of("/proc"));
    }

    ProcSignals(Path proc) {
        this.proc = proc;
    }

    @Override
    public State fatalSignal(int pid) {
        if (pid <= 0) {
            return State.NONE;
        }
        try {
            String status = read(pid, "status");
            if (isFatalSignalPending(status)) {
                return State.PENDING;
            }
            // An exiting thread releases its memory before its files. The stat file of any other thread must not be
            // read, because that blocks while the thread closes files in execve(2).
            boolean exiting = field(status, "VmSize").isEmpty();
            return exiting && hasSignalInExitCode(read(pid, "stat")) ? State.DELIVERED : State.NONE;
        } catch (NoSuchFileException gone) {
            return State.PENDING;
        } catch (IOException unknown) {
            // ESRCH while it is exiting, or no permission: the next check may succeed.
            return State.NONE;
        }
    }

    private String read(int pid, String file) throws IOException {
        return Files.readString(proc.resolve(pid + "/" + file), StandardCharsets.ISO_8859_1);
    }

    private static boolean isFatalSignalPending(String status) {
        long pending = mask(status, "SigPnd") | mask(status, "ShdPnd");
        long handled = mask(status, "SigBlk") | mask(status, "SigIgn") | mask(status, "SigCgt");
        // A debugger can suppress every signal except SIGKILL.
        boolean traced = !field(status, "TracerPid").orElse("0").equals("0");
        long fatal = traced ? SIGKILL : SIGKILL | (CORE_SIGNALS & ~handled);
        return (pending & fatal) != 0;
    }

    private static boolean hasSignalInExitCode(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return fields.length > EXIT_CODE_FIELD && (Long.parseLong(fields[EXIT_CODE_FIELD]) & WTERMSIG_MASK) != 0;
    }

    private static long mask(String status, String name) {
        return Long.parseUnsignedLong(field(status, name).orElse("0"), 16);
    }

    private static Optional<String> field(String status, String name) {
        // Not lines(): the command's name may contain a carriage return.
        int line = status.indexOf("\n" + name + ":");
        if (line < 0) {
            return Optional.empty();
        }
        int value = status.indexOf(':', line) + 1;
        return Optional.of(status.substring(value, status.indexOf('\n', value)).strip());
    }

    private static long maskOf(int... signals) {
        return IntStream.of(signals).mapToLong(signal -> 1L << (signal - 1)).sum();
    }
}
