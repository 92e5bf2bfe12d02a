package io.dbfs.cli.base;

import com.google.protobuf.ByteString;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import picocli.CommandLine.Option;

/** Prints file names as GNU ls does: quoted on a terminal, and unchanged in a pipe or file. As a mixin, it adds the option {@code -0}. */
public final class NameOutput {
    private static final boolean QUOTES = Terminal.hasOutput();

    @Option(
            names = {"-0", "--null"},
            description = "End each entry with a NUL byte instead of a newline, and never quote names.")
    private boolean nullTerminated;

    /** Returns a name, link target or tag as it appears on standard output. */
    public static String shown(String name) {
        return QUOTES ? Quoting.name(name) : name;
    }

    /** Returns bytes as {@link #shown(String)} does. */
    public static String shown(ByteString name) {
        return shown(ByteText.decode(name));
    }

    public boolean isNullTerminated() {
        return nullTerminated;
    }

    /** Returns a name as it appears in an entry. */
    public String name(ByteString name) {
        return nullTerminated ? ByteText.decode(name) : shown(name);
    }

    /** Returns the separator between two names of one entry. */
    public String arrow() {
        return nullTerminated ? "\0" : " -> ";
    }

    /** Returns an entry with its terminator. */
    public String entry(String text) {
        return text + (nullTerminated ? '\0' : '\n');
    }
}
