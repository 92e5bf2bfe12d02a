package io.dbfs.host;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;

/** Standard input and output in the place of a file: {@code -}. */
public final class StandardStreams {
    private static final String NAME = "-";

    private StandardStreams() {}

    /** Whether an argument means standard input or output. */
    public static boolean isMeant(String file) {
        return file.equals(NAME);
    }

    /** Opens a file, or standard input, which stays open when the stream is closed. */
    public static InputStream open(String file) throws IOException {
        return isMeant(file) ? input() : Files.newInputStream(LocalPaths.of(file));
    }

    /** Standard input, which stays open when the stream is closed. */
    public static InputStream input() {
        return new FilterInputStream(System.in) {
            @Override
            public void close() {
                // It belongs to the process.
            }
        };
    }

    /** Standard output for bytes. Unlike {@link System#out} it fails when they cannot be written. */
    public static OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                System.out.write(bytes, offset, length);
                if (System.out.checkError()) {
                    throw new IOException("standard output cannot be written");
                }
            }
        };
    }
}
