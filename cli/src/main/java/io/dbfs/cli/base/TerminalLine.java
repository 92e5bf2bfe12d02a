package io.dbfs.cli.base;

import java.io.PrintWriter;

/**
 * A terminal line that is updated in place.
 *
 * @param visible false to print nothing
 */
public record TerminalLine(PrintWriter terminal, boolean visible) {
    private static final String CLEAR = "\r\u001b[K";

    /** A line on {@code err}, visible if standard error is a terminal. */
    public static TerminalLine onStandardError(PrintWriter err) {
        return new TerminalLine(err, Terminal.isTerminal(Terminal.STANDARD_ERROR));
    }

    public void show(String text) {
        if (visible) {
            terminal.print(CLEAR + text);
            terminal.flush();
        }
    }

    /** Makes room for a message. */
    public void clear() {
        show("");
    }
}
