package io.dbfs.common;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A one-line file that records whom a directory belongs to. */
public enum DirectoryLabel {
    /** The system id. */
    SYSTEM("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"),
    /** The names of the cluster and the storage node, as {@code cluster/node}. */
    OWNER("[^/]+/.+");

    private final Pattern format;

    DirectoryLabel(String format) {
        this.format = Pattern.compile(format);
    }

    /** Whether a value has the format of this label. */
    public boolean isValid(String value) {
        return format.matcher(value).matches();
    }

    /** Returns the label of a directory, or an empty string if it has none. */
    public String read(Path directory) throws IOException {
        Path file = directory.resolve(name());
        if (!Files.exists(file)) {
            return "";
        }
        String value = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        if (!isValid(value)) {
            throw new DataDirectoryException(file + " is damaged; delete it if the directory belongs to this server");
        }
        return value;
    }

    /** Labels a directory durably, unless it already has this label. */
    public void write(Path directory, String value) throws IOException {
        if (!read(directory).equals(value)) {
            DurableFiles.createDirectories(directory);
            DurableFiles.write(directory.resolve(name()), value + "\n");
        }
    }
}
