package io.dbfs.setup;

import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes configuration files that every user can read, and says so. */
final class HostFiles {
    private final PrintWriter out;

    HostFiles(PrintWriter out) {
        this.out = out;
    }

    /** Writes a file unless there is one: somebody may have changed it. */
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
