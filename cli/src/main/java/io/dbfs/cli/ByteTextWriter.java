package io.dbfs.cli;

import io.dbfs.common.text.ByteText;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;

/** Writes UTF-8, and the raw bytes of {@link ByteText} as they are. A surrogate pair must not be split between two calls. */
final class ByteTextWriter extends Writer {
    private final PrintStream target;

    ByteTextWriter(PrintStream target) {
        this.target = target;
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        ByteText.encode(new String(text, offset, length)).writeTo(target);
    }

    @Override
    public void flush() throws IOException {
        if (target.checkError()) {
            throw new IOException("the output cannot be written");
        }
    }

    @Override
    public void close() throws IOException {
        flush();
    }
}
