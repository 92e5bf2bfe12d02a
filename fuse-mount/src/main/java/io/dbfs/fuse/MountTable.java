package io.dbfs.fuse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kernel's mount table ({@code proc_pid_mountinfo(5)}); reading it accesses none of the mounts. */
public final class MountTable {
    /** Precedes the name or time of a mounted snapshot in the source of its mount. */
    static final String SNAPSHOT_IN_SOURCE = "/.snapshots/";

    private static final Path MOUNTINFO = Path.of("/proc/self/mountinfo");
    private static final int DEVICE_FIELD = 2;
    private static final int ROOT_FIELD = 3;
    private static final int MOUNT_POINT_FIELD = 4;
    /** Options of the mount itself, not of its filesystem. */
    private static final int OPTIONS_FIELD = 5;
    /** Ends the optional fields; type and source follow. */
    private static final String SEPARATOR = "-";
    /** An option of FUSE filesystems, in the last field. */
    private static final String USER_OPTION = "user_id=";

    private final List<String> lines;

    private MountTable(List<String> lines) {
        this.lines = lines;
    }

    /** The mounts currently visible to this process. */
    public static MountTable read() {
        try {
            return of(Files.readString(MOUNTINFO, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new MountException("cannot read " + MOUNTINFO + ": " + e.getMessage(), e);
        }
    }

    static MountTable of(String text) {
        return new MountTable(text.lines().toList());
    }

    /** The type of the FUSE filesystem mounted on a directory; the topmost if there are several. */
    public Optional<String> fuseTypeAt(Path directory) {
        return typeAt(directory).filter(type -> type.equals("fuse") || type.startsWith("fuse."));
    }

    /** The type of the filesystem mounted on a directory. */
    public Optional<String> typeAt(Path directory) {
        return fieldsAt(directory).map(fields -> fields.get(fields.indexOf(SEPARATOR) + 1));
    }

    /** Returns the name or time of the snapshot that the DBFS mount on a directory shows; empty for the live filesystem. */
    public Optional<String> snapshotAt(Path directory) {
        return fieldsAt(directory)
                .map(fields -> unescape(fields.get(fields.indexOf(SEPARATOR) + 2)))
                .filter(source -> source.contains(SNAPSHOT_IN_SOURCE))
                .map(source -> source.substring(source.lastIndexOf('/') + 1));
    }

    /** The uid of the user who mounted a FUSE filesystem on a directory. */
    public Optional<String> userAt(Path directory) {
        return fieldsAt(directory).map(fields -> fields.get(fields.size() - 1)).stream()
                .flatMap(options -> Stream.of(options.split(",", -1)))
                .filter(option -> option.startsWith(USER_OPTION))
                .map(option -> option.substring(USER_OPTION.length()))
                .findFirst();
    }

    /** The device number of the filesystem mounted on a directory, "major:minor". */
    public Optional<String> deviceAt(Path directory) {
        return fieldsAt(directory).map(fields -> fields.get(DEVICE_FIELD));
    }

    /** The directory of its filesystem that a mount shows: "/" unless it is a bind mount of a subdirectory. */
    public Optional<String> rootAt(Path directory) {
        return fieldsAt(directory).map(fields -> unescape(fields.get(ROOT_FIELD)));
    }

    /** Returns a mount point that shows the root of the filesystem mounted on a directory. They differ for bind mounts. */
    public Optional<Path> rootMountOf(Path directory) {
        Stream<Path> all = entries().map(fields -> Path.of(unescape(fields.get(MOUNT_POINT_FIELD))));
        return Stream.concat(Stream.of(directory), all)
                .filter(mount -> deviceAt(mount).equals(deviceAt(directory))
                        && rootAt(mount).equals(Optional.of("/")))
                .findFirst();
    }

    /** The options of the mount on a directory, such as "ro" and "nosuid"; none if nothing is mounted there. */
    public Set<String> optionsAt(Path directory) {
        return fieldsAt(directory)
                .map(fields -> Set.copyOf(List.of(fields.get(OPTIONS_FIELD).split(",", -1))))
                .orElse(Set.of());
    }

    /**
     * The mount point of the filesystem that a path is on: the deepest one.
     *
     * @param path absolute, without symbolic links
     */
    public Optional<Path> mountPointOf(Path path) {
        return entries()
                .map(fields -> Path.of(unescape(fields.get(MOUNT_POINT_FIELD))))
                .filter(path::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount));
    }

    private Optional<List<String>> fieldsAt(Path directory) {
        String path = directory.toString();
        return entries()
                .filter(fields -> unescape(fields.get(MOUNT_POINT_FIELD)).equals(path))
                .reduce((below, above) -> above);
    }

    private Stream<List<String>> entries() {
        return lines.stream()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(fields -> fields.indexOf(SEPARATOR) > MOUNT_POINT_FIELD);
    }

    /** Blanks and similar characters are escaped as a backslash and three octal digits. */
    private static String unescape(String field) {
        if (field.indexOf('\\') < 0) {
            return field;
        }
        byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream plain = new ByteArrayOutputStream(bytes.length);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\\' && i + 3 < bytes.length) {
                plain.write((bytes[i + 1] - '0') * 64 + (bytes[i + 2] - '0') * 8 + (bytes[i + 3] - '0'));
                i += 3;
            } else {
                plain.write(bytes[i]);
            }
        }
        return plain.toString(StandardCharsets.UTF_8);
    }
}
