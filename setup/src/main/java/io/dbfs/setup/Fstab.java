package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.mount.MountPoints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The contents of fstab(5). Changes keep every other line byte for byte, whatever its encoding.
 *
 * @param text one character for each byte of the file
 */
record Fstab(String text) {
    private static final List<String> TYPES = List.of("dbfs", "fuse.dbfs");
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-3][0-7]{2})");
    private static final Pattern SPECIAL = Pattern.compile("[\\s\\\\]");

    /** A line for a DBFS mount. */
    record Entry(String source, List<String> options) {}

    /** Reads a file; a missing one is empty. */
    static Fstab read(Path file) throws IOException {
        return new Fstab(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
    }

    /** Replaces a file atomically and durably. Its owner and mode are kept, and a symbolic link is followed. */
    void write(Path file) throws IOException {
        boolean exists = Files.exists(file);
        Path real = exists ? file.toRealPath() : file;
        Path temporary = real.resolveSibling("." + real.getFileName() + ".dbfs-new");
        try {
            if (exists) {
                Files.copy(real, temporary, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(temporary, text, StandardCharsets.ISO_8859_1);
            Files.setPosixFilePermissions(
                    temporary,
                    exists ? Files.getPosixFilePermissions(real) : PosixFilePermissions.fromString("rw-r--r--"));
            DurableFiles.sync(temporary);
            Files.move(temporary, real, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(real.resolveSibling("."));
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Returns the entry of a mount point.
     *
     * @throws CommandFailure if the mount point belongs to another filesystem
     */
    Optional<Entry> find(Path mountPoint) {
        List<List<String>> entries = lines().stream()
                .filter(line -> isFor(line, mountPoint))
                .map(Fstab::fields)
                .toList();
        for (List<String> fields : entries) {
            if (!TYPES.contains(fields.get(2))) {
                throw CommandFailure.failed(mountPoint + ": /etc/fstab has an entry of type " + fields.get(2)
                        + " for this directory; remove that entry, or use another directory");
            }
        }
        return entries.stream()
                .findFirst()
                .map(fields -> new Entry(
                        fields.get(0), fields.size() > 3 ? List.of(fields.get(3).split(",", -1)) : List.of()));
    }

    /** Returns the contents with this entry, which takes the place of an earlier one for the mount point. */
    Fstab with(Path mountPoint, Entry entry) {
        if (find(mountPoint).equals(Optional.of(entry))) {
            return this;
        }
        String line = escape(entry.source()) + " " + escape(mountPoint.toString()) + " dbfs "
                + escape(String.join(",", entry.options())) + " 0 0\n";
        List<String> lines = new ArrayList<>(lines());
        for (int i = 0; i < lines.size(); i++) {
            if (isFor(lines.get(i), mountPoint)) {
                lines.removeIf(other -> isFor(other, mountPoint));
                lines.add(i, line);
                return new Fstab(String.join("", lines));
            }
        }
        return new Fstab(text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line);
    }

    /** Returns the contents without the DBFS entries of a mount point. */
    Fstab without(Path mountPoint) {
        List<String> lines = new ArrayList<>(lines());
        lines.removeIf(
                line -> isFor(line, mountPoint) && TYPES.contains(fields(line).get(2)));
        return new Fstab(String.join("", lines));
    }

    /** Returns the lines with their terminators. */
    private List<String> lines() {
        return List.of(text.split("(?<=\n)", -1));
    }

    private static boolean isFor(String line, Path mountPoint) {
        List<String> fields = fields(line);
        if (line.strip().startsWith("#") || fields.size() < 3 || !fields.get(1).startsWith("/")) {
            return false;
        }
        try {
            Path named = Path.of(fields.get(1));
            // Only DBFS entries are resolved: the path of another entry may lead through a server that does not answer.
            return named.normalize().equals(mountPoint)
                    || (TYPES.contains(fields.get(2))
                            && MountPoints.locate(named).equals(mountPoint));
        } catch (InvalidPathException | MountException unusable) {
            return false;
        }
    }

    private static List<String> fields(String line) {
        return Pattern.compile("\\s+")
                .splitAsStream(line.strip())
                .map(Fstab::unescape)
                .toList();
    }

    private static String unescape(String field) {
        String bytes = OCTAL.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static String escape(String field) {
        String bytes = new String(field.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return SPECIAL.matcher(bytes)
                .replaceAll(special -> Matcher.quoteReplacement(
                        "\\%03o".formatted((int) special.group().charAt(0))));
    }
}
