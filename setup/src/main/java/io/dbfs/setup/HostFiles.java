package io.dbfs.setup;

import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes world-readable configuration files, and reports each one. */
final class HostFiles {
    private final PrintWriter out;

    HostFiles(PrintWriter out) {
        this.out = out;
    }

    /** Writes a file unless it exists, because the administrator may have edited it. */
    void write(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            out.println("kept     " + file);
            return;
        }
        DurableFiles.write(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        DurableFiles.sync(file);
        out.println("written  " + file);
    }
}
