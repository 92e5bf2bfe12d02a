package io.dbfs.cli.base;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Help.Ansi;

/** Detects whether output goes to a terminal. */
public final class Terminal {
    static final int STANDARD_ERROR = 2;
    private static final int STANDARD_OUTPUT = 1;

    private static final int STANDARD_INPUT = 0;

    private Terminal() {}

    /** Whether a question on standard error can be seen and answered. */
    public static boolean isInteractive() {
        return isTerminal(STANDARD_INPUT) && isTerminal(STANDARD_ERROR);
    }

    /** Enables colours only if standard output is a terminal and NO_COLOR is not set. */
    public static Ansi colours() {
        return System.getenv("NO_COLOR") == null && hasOutput() ? Ansi.ON : Ansi.OFF;
    }

    /** Returns whether standard output is a terminal. */
    public static boolean hasOutput() {
        return isTerminal(STANDARD_OUTPUT);
    }

    static boolean isTerminal(int descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd", Integer.toString(descriptor)))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException e) {
            return false;
        }
    }
}
